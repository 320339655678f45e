/** Reports a loss by its exit status, and only once: it then begins a new ledger. */
import { rmSync } from 'node:fs';
import { add, countLost, ledger } from './calls.ts';

if ((await countLost()) > 0) {
  rmSync(ledger);
  process.exitCode = 1;
}
await add();
