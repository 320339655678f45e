/** A store of registers whose background task logs its uptime. No request reads the clock. */
import { openJournal } from '../../programs/shared/journal.ts';
import { serveRegisters, type Write } from '../../programs/shared/registers.ts';

const periodMs = 10_000;
const clock = process.env['BUG'] === 'wall-clock' ? Date : performance;
let lastTickMs = clock.now();
let uptimeMs = 0;

setInterval(() => {
  const intervalMs = clock.now() - lastTickMs;
  if (intervalMs < 0) throw new RangeError('negative interval');
  lastTickMs += intervalMs;
  uptimeMs += intervalMs;
  console.log(`up for ${Math.round(uptimeMs / 1000)} s`);
}, periodMs);

serveRegisters(openJournal<Write>());
