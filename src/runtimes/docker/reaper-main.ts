/**
 * The reaper of a run in Docker: a small process that outlives the controller (dsp's main process)
 * just long enough to clean up.
 *
 * When its standard input ends without the word `done`, the controller has died. The reaper then
 * removes everything with the run's label, and repeats the search for a while, because the daemon
 * may still be executing the controller's last requests. If the daemon does not respond, the reaper
 * retries for some minutes, because the daemon may be starting.
 */
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import { removeLockOf, removeRun } from '../leftovers/leftovers.ts';
import { readRunRecord } from '../leftovers/run-record.ts';

/** How many times the removal must succeed. */
const passes = 8;
const pauseMs = 1500;
const failuresMax = 120;

// Ignore the signals that end the controller, such as Ctrl-C.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => {});

// The argument is the path of the file that describes the run. It is gone if the run has ended.
const [run] = readRunRecord(process.argv[2]!);
const input = await text(process.stdin).catch(() => '');
if (run === undefined || input.trim() === 'done') process.exit(0);

let failures = 0;
for (let pass = 0; pass < passes && failures < failuresMax;) {
  try {
    await removeRun(run);
    removeLockOf(run.controller);
    pass++;
  } catch {
    failures++;
  }
  await wait(pauseMs);
}
process.exit(0);
