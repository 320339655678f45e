/**
 * The entry point of the live judge's process. It reads the run's files several times a second, and
 * reports violations. It has a low priority and sleeps most of the time, so that it does not slow
 * down the load. If it cannot keep up, it reports late or not at all.
 */
import { flushCompileCache } from 'node:module';
import { setPriority } from 'node:os';
import { join } from 'node:path';
import { setTimeout as after } from 'node:timers/promises';
import { earlyCheck } from '../../../checkers/early.ts';
import { decodeEntry } from '../../core/history/codec.ts';
import { type Entry, phaseProcess } from '../../core/history/entry.ts';
import { nsPerMs, trueTimeNow } from '../../core/time.ts';
import { runFiles } from '../../store/run-folder.ts';
import { reportUnexpectedExit } from '../unexpected-exit.ts';
import { endWithParent } from '../orphan-watch.ts';
import { GrowingFile } from './growing-file.ts';
import { growingHistory } from './growing-history.ts';
import { growingTraces } from './growing-traces.ts';
import type { FromLiveJudge, LiveRequest, ToLiveJudge } from './messages.ts';

/** Lower than nodes and clients, but high enough to get CPU time on a busy host. */
const niceness = 5;
const sleepMsMin = 200;
/** It sleeps this many times as long as it worked. */
const sleepPerWork = 3;
/** How long a node may take to write an event. */
const writeDelayNs = 500 * nsPerMs;
const budget = { timeMsMax: 5000, memoryBytesMax: 2 ** 28 };

setPriority(niceness);
// Node saves the cache at exit, but the parent kills this process.
flushCompileCache();
reportUnexpectedExit();
const parentWatchStarted = endWithParent();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => undefined);
/** Aborted while the parent waits for an answer. */
let sleeping = new AbortController();
process.on('message', (message: ToLiveJudge) => {
  if (message === 'judge-now') sleeping.abort();
  else void follow(message);
});

/** Follows the run's files until the load ends. */
async function follow(request: LiveRequest): Promise<void> {
  await parentWatchStarted;
  const checks = request.checks.flatMap((spec) => earlyCheck(spec) ?? []);
  const history = growingHistory(checks, budget, request);
  const file = new GrowingFile(join(request.folder, runFiles.history));
  const traces = growingTraces(request);
  for (let isLoad = true; isLoad;) {
    const startMs = performance.now();
    const isAwaited = sleeping.signal.aborted;
    if (isAwaited) sleeping = new AbortController();
    isLoad = readEntries(file, (entry) => {
      history.add(entry);
      traces.noteEntry(entry);
    });
    traces.judge(trueTimeNow() - writeDelayNs).forEach(report);
    for await (const violation of history.judge({ isAwaited })) report(violation);
    if (isAwaited) report('judged');
    const sleepMs = Math.max(sleepMsMin, sleepPerWork * (performance.now() - startMs));
    await after(sleepMs, undefined, { signal: sleeping.signal }).catch(() => undefined);
  }
}

/** Reads the new entries. Returns false once the load has ended. */
function readEntries(file: GrowingFile, add: (entry: Entry) => void): boolean {
  for (let lines; (lines = file.read()).length > 0;)
    for (const line of lines.toString().split('\n')) {
      if (line === '' || line.startsWith('{"format"')) continue;
      const entry = decodeEntry(line, 'history', 0);
      if (entry.process === phaseProcess && entry.f === 'heal') return false;
      add(entry);
    }
  return true;
}

const report = (message: FromLiveJudge): void => void process.send!(message);
