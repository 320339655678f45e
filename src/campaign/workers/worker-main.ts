/**
 * The worker's process: performs its parent's tasks one at a time, and answers each once.
 *
 * Ctrl-C reaches the whole process group, but the parent decides how a task ends.
 */
import { setFlagsFromString } from 'node:v8';
import { messageOf } from '../../core/errors.ts';
import { leaveLastWords } from '../../judge/stories/last-words.ts';
import { endWithParent } from '../../judge/orphan-watch.ts';
import { interceptUncaughtErrors } from '../../run/clients/uncaught-errors.ts';
import { perform } from './perform.ts';
import type { FromWorker, Task, ToWorker } from './task.ts';

leaveLastWords();
const watched = endWithParent().then(tuneForManyRuns);
// Resources that a user's driver did not close may cause errors even between two runs.
interceptUncaughtErrors();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => undefined);

let stop = new AbortController();
let stopNow = new AbortController();

process.on('message', (message: ToWorker) => {
  switch (message.kind) {
    case 'task':
      return void answer(message.task);
    case 'stop':
      return stop.abort(new Error('stopped'));
    case 'stop-now':
      stop.abort(new Error('stopped'));
      return stopNow.abort(new Error('stopped at once'));
  }
});

async function answer(task: Task): Promise<void> {
  stop = new AbortController();
  stopNow = new AbortController();
  await watched;
  try {
    const onWarning = (line: string): void => say({ kind: 'warning', line });
    const stops = { signal: stop.signal, stopNow: stopNow.signal, onWarning };
    say({ kind: 'judged', ...(await perform(task, stops)) });
  } catch (thrown) {
    say({ kind: 'failed', message: messageOf(thrown) });
  }
}

/**
 * Entries and events last as long as their run, so V8 would begin to allocate them in the old
 * generation, which costs 5 % of a campaign. Not on the command line, where a flag that a later
 * Node.js does not know would be fatal.
 */
function tuneForManyRuns(): void {
  setFlagsFromString('--no-allocation-site-pretenuring');
}

/** If sending fails, the parent has ended. */
const say = (message: FromWorker): void =>
  void process.send!(message, undefined, undefined, (error) => {
    if (error !== null) process.exit();
  });
