/**
 * The entry point of a worker process. It executes its parent's tasks one at a time, and sends one
 * result for each.
 *
 * Ctrl-C reaches the whole process group, but it is ignored here: the parent decides how a task
 * ends.
 */
import { setFlagsFromString } from 'node:v8';
import { messageOf } from '../../core/errors.ts';
import { jobOf } from '../../core/model/shard.ts';
import { reportUnexpectedExit } from '../../judge/unexpected-exit.ts';
import { endWithParent } from '../../judge/orphan-watch.ts';
import { interceptUncaughtErrors } from '../../run/clients/uncaught-errors.ts';
import { type Assignment, Job, type WorkRequest } from '../../run/shards/job.ts';
import { perform } from './perform.ts';
import type { FromWorker, ShardEvent, Task, ToWorker } from './task.ts';

// The parent reports the last line of this process's error output if it crashes.
reportUnexpectedExit();
const ready = endWithParent().then(tuneForManyRuns);
// Resources that a user's driver did not close may cause errors even between two runs.
interceptUncaughtErrors();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => undefined);

let endSteps = new AbortController();
let stop = new AbortController();
let stopNow = new AbortController();
/** A job makes one request at a time. */
let onAssignment: ((assignment: Assignment) => void) | undefined;

process.on('message', (message: ToWorker) => {
  switch (message.kind) {
    case 'task':
      return void handleTask(message.task);
    case 'assignment':
      return onAssignment?.(message.assignment);
    case 'end-steps':
      return endSteps.abort();
    case 'stop':
      return stop.abort(new Error('stopped'));
    case 'stop-now':
      stop.abort(new Error('stopped'));
      return stopNow.abort(new Error('stopped at once'));
  }
});

async function handleTask(task: Task): Promise<void> {
  endSteps = new AbortController();
  stop = new AbortController();
  stopNow = new AbortController();
  await ready;
  try {
    const onWarning = (line: string): void => send({ kind: 'warning', line });
    const onEvent = (event: ShardEvent): void => send({ kind: 'event', event });
    const stops = { signal: stop.signal, stopNow: stopNow.signal, endSteps: endSteps.signal };
    const job = task.shard && jobOf(task.plan) && new Job(askParent);
    send({ kind: 'judged', ...(await perform(task, { ...stops, job, onWarning, onEvent })) });
  } catch (thrown) {
    send({ kind: 'failed', message: messageOf(thrown) });
  }
}

function askParent(request: WorkRequest): Promise<Assignment> {
  send({ kind: 'request', request });
  return new Promise((resolve) => (onAssignment = resolve));
}

/**
 * Turns off V8's pretenuring. History entries and events live as long as their run, so V8 would
 * start to allocate them in the old generation, which costs 5 % of a campaign's time. The flag is
 * set here because on the command line it would be fatal in a later Node.js that does not know it.
 */
function tuneForManyRuns(): void {
  setFlagsFromString('--no-allocation-site-pretenuring');
}

/** If sending fails, the parent has ended. */
const send = (message: FromWorker): void =>
  void process.send!(message, undefined, undefined, (error) => {
    if (error !== null) process.exit();
  });
