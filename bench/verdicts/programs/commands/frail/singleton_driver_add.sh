#!/bin/sh
# Needs an empty store, and stops at the first error.
test ! -e ledger.txt || exit 1
for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15; do node read-back.ts || exit 1; done
