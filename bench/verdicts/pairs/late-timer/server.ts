/**
 * A store of registers with timers like PostgreSQL's: a deadline is a time of day, and a timer that
 * fires before it is set again for the rest. If the clock goes back, one key is unlocked that late.
 */
import { openJournal } from '../../programs/shared/journal.ts';
import { serveRegisters, type Write } from '../../programs/shared/registers.ts';

const periodMs = 200;
const journal = openJournal<Write>();
const lockedKeys = new Set<string>();
let lastKey: string | undefined;

/** A job that is overdue holds the latest key. */
function runAt(deadlineMs: number): void {
  const leftMs = deadlineMs - Date.now();
  if (leftMs > periodMs) {
    if (lastKey !== undefined) lockedKeys.add(lastKey);
    // The bug: a timer that fires too early is not set again.
    if (process.env['BUG'] !== 'drops-early-timer') setTimeout(runAt, leftMs, deadlineMs);
    return;
  }
  lockedKeys.clear();
  setTimeout(runAt, periodMs, Date.now() + periodMs);
}

function append(write: Write): void {
  journal.append(write);
  [lastKey] = write;
}

runAt(Date.now());
serveRegisters({ ...journal, append }, lockedKeys);
