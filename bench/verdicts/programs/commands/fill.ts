/** Needs an empty store, and then adds elements until a number of them are acknowledged. */
import { existsSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { add, ledger } from './calls.ts';

if (existsSync(ledger)) throw new Error('the store is not empty');
for (let added = 0; added < 60; await wait(50))
  added += await add().then(
    () => 1,
    () => 0,
  );
