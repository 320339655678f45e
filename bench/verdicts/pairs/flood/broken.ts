#!/usr/bin/env node
/** What a partition drops is never sent again. */
import { startNode } from './node.ts';

startNode();
