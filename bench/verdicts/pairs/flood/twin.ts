#!/usr/bin/env node
import { resendAll, startNode } from './node.ts';

startNode();
setInterval(resendAll, 500).unref();
