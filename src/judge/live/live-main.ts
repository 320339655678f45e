/**
 * The process of the live judge. It reads what the run writes, several times a second, and reports
 * violations. It has a low priority and rests for most of the time, so that it does not slow down
 * the load; if it cannot follow, it reports later, or nothing.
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
import { leaveLastWords } from '../stories/last-words.ts';
import { endWithParent } from '../orphan-watch.ts';
import { GrowingFile } from './growing-file.ts';
import { growingHistory } from './growing-history.ts';
import { growingTraces } from './growing-traces.ts';
import type { LiveRequest, Violation } from './messages.ts';

/** Nodes and clients come first, but on a busy host it must still get its turn. */
const niceness = 5;
const restMsMin = 200;
/** It rests this many times as long as it worked. */
const restPerWork = 3;
/** How long a node may take to write an event. */
const writeNs = 500 * nsPerMs;
const budget = { timeMsMax: 5000, memoryBytesMax: 2 ** 28 };

setPriority(niceness);
// Node saves the cache at exit, but the parent kills this process.
flushCompileCache();
leaveLastWords();
const watched = endWithParent();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => undefined);
process.on('message', (request: LiveRequest) => void follow(request));

/** Ends with the load. */
async function follow(request: LiveRequest): Promise<void> {
  await watched;
  const checks = request.checks.flatMap((spec) => earlyCheck(spec) ?? []);
  const history = growingHistory(checks, budget, request);
  const file = new GrowingFile(join(request.folder, runFiles.history));
  const traces = growingTraces(request);
  for (let isLoad = true; isLoad;) {
    const beganMs = performance.now();
    isLoad = readEntries(file, (entry) => history.add(entry));
    traces.judge(trueTimeNow() - writeNs).forEach(say);
    for await (const violation of history.judge()) say(violation);
    await after(Math.max(restMsMin, restPerWork * (performance.now() - beganMs)));
  }
}

/** False when the load has ended. */
function readEntries(file: GrowingFile, add: (entry: Entry) => void): boolean {
  for (const line of file.read().toString().split('\n')) {
    if (line === '' || line.startsWith('{"format"')) continue;
    const entry = decodeEntry(line, 'history', 0);
    if (entry.process === phaseProcess && entry.f === 'heal') return false;
    add(entry);
  }
  return true;
}

const say = (violation: Violation): void => void process.send!(violation);
