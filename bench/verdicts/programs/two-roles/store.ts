/** A store of registers that depends on a cache. `start.sh` runs its recovery. */
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { openJournal } from '../shared/journal.ts';
import { serveRegisters } from '../shared/registers.ts';

recordUptime(`${process.env['DATA']}/uptime.json`);
serveRegisters(openJournal());

// dsp counts the faults of a role only if another role uses it.
setInterval(() => {
  fetch('http://cache:8080/')
    .then((response) => response.text())
    .catch(() => console.log('the cache is unavailable'));
}, 500);

/** Only a graceful stop completes this file, so every crash leaves it torn. */
function recordUptime(path: string): void {
  try {
    if (existsSync(path)) console.log('previous uptime:', JSON.parse(readFileSync(path, 'utf8')));
  } catch (error) {
    if (process.env['BUG'] === 'rejects-torn-file') throw error;
    console.log(`ignoring the previous uptime after ${String(error)}`);
  }
  writeFileSync(path, '{"seconds":', { flush: true });
  process.on('SIGTERM', () => {
    appendFileSync(path, `${process.uptime()}}`, { flush: true });
    process.exit(0);
  });
}
