/**
 * A store of registers on one node. It panics on a disk error, as etcd does, which is correct. Its
 * bugs are other crashes, of which no client sees anything but an outage.
 */
import { spawn } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { openJournal } from '../shared/journal.ts';
import { serveRegisters, type Write } from '../shared/registers.ts';

const bug = process.env['BUG'];
const tickMs = 100;
const pauseMsMin = 1000;
const journal = openJournal<Write>();

serveRegisters({
  records: journal.records,
  append(record) {
    writeAuditLine(record);
    journal.append(record);
  },
});

function writeAuditLine(record: Write): void {
  try {
    appendFileSync(join(process.env['DATA']!, 'audit'), `${JSON.stringify(record).padEnd(4096)}\n`);
  } catch (error) {
    console.error(`panic: ${String(error)}`);
    if (bug === 'segfaults-on-full-disk') process.kill(process.pid, 'SIGSEGV');
    process.exit(2);
  }
}

const logRecoveredPanic = (): void => console.error('panic: the index is corrupt [recovered]');

if (bug === 'panics-after-start' && journal.records.length > 0) logRecoveredPanic();

let lastTickMs = performance.now();
setInterval(() => {
  const wasPaused = performance.now() - lastTickMs > pauseMsMin;
  lastTickMs = performance.now();
  if (wasPaused && bug === 'panics-after-pause') logRecoveredPanic();
}, tickMs);

if (process.env['LEASES'] === 'true')
  spawn('python3', ['leases.py'], { stdio: ['pipe', 'inherit', 'inherit'] });
