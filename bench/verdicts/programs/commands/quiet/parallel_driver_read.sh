#!/bin/sh
exec node read-in-quiet.ts
