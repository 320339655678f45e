#!/bin/sh
exec node read-back.ts
