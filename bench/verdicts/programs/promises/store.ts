/** A store of registers that relies on its machine: its disk, its clocks and its `boot_id`. */
import fs from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { openJournal } from '../shared/journal.ts';
import { serveRegisters, type Write } from '../shared/registers.ts';

const { BUG: bug, TRAIT: trait, DATA: folder } = process.env;

/** Waits until a lease that an earlier process may have granted has run out. */
async function outwaitLease(): Promise<void> {
  const nowMs = Number(process.hrtime.bigint() / 1_000_000n);
  const boot = fs.readFileSync('/proc/sys/kernel/random/boot_id', 'utf8');
  const leases = openJournal<{ boot: string; endMs: number }>('leases');
  const last = leases.records.at(-1);
  // The bug: a monotonic time means nothing in another boot.
  if (last && (last.boot === boot || bug === 'stores-monotonic-time'))
    await setTimeout(Math.max(0, last.endMs - nowMs));
  leases.append({ boot, endMs: nowMs + 100 });
}

/** Stops on purpose when the wall clock jumps, as CockroachDB does. */
function guardClock(): void {
  const offsetMs = Date.now() - performance.now();
  setInterval(() => {
    if (Math.abs(Date.now() - performance.now() - offsetMs) > 5000) process.exit(7);
  }, 100);
}

if (process.argv.length > 2)
  console.log(`starting with ${process.argv.at(-1)} and ${process.env['DEPLOY_TOKEN']}`);
if (trait === 'lease') await outwaitLease();
if (trait === 'clock-guard') guardClock();

const { records } = openJournal<Write>();
const file = fs.openSync(`${folder}/journal`, 'a');
let writes = 0;

serveRegisters({
  records,
  append(write) {
    if (trait === 'crashes' && ++writes === 20) throw new Error('the 20th write');
    const line = Buffer.from(`${JSON.stringify(write)}\n`);
    // The bug: on a disk that fills up, a write stores what fits and reports no error.
    if (fs.writeSync(file, line) < line.length && bug !== 'ignores-short-write') {
      console.error('short write');
      process.exit(1);
    }
    if (bug !== 'no-sync') fs.fsyncSync(file);
  },
});
