#!/bin/sh
exec node tear-down.ts
