#!/bin/sh
exec node add.ts
