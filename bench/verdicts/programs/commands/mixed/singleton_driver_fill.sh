#!/bin/sh
exec node fill.ts
