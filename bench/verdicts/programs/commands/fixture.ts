/** An integration test that sets up, works and tears down. A fault leaves its fixture behind. */
import { setTimeout as wait } from 'node:timers/promises';
import { add, call } from './calls.ts';

await call({ method: 'POST', body: 'fixture' });
for (let count = 0; count < 10; count++, await wait(100)) await add();
await call({ method: 'DELETE', body: 'fixture' });
