#!/bin/sh
exec node check.ts
