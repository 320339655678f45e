/** Writes, asks for a period without faults, and asserts that the store then has everything. */
import { execFileSync } from 'node:child_process';
import { setTimeout as wait } from 'node:timers/promises';
import { add, always, countLost } from './calls.ts';

await add().catch(console.error);
let lost: number | undefined;
for (let count = 0; lost === undefined && count < 30; count++, await wait(200)) {
  execFileSync(process.env['ANTITHESIS_STOP_FAULTS']!, ['3']);
  lost = await countLost().catch(() => undefined);
}
always('in a quiet period, acknowledged elements are listed', lost === 0);
