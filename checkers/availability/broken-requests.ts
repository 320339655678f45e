/**
 * Counts the requests that the `restart` nemesis broke: a node was handling them when it got its
 * signal, or accepted them afterwards, and never responded. This is only a note, because clients of
 * any system must expect to get no response.
 */
import { type Entry, type History, nemesisProcess } from '../../src/core/history/entry.ts';
import { eachEntry } from '../../src/core/history/entry-columns.ts';
import { entryPairsOf } from '../../src/core/history/operation.ts';
import { grouped } from '../../src/core/text/numbers.ts';
import { type RecordedShutdown, shutdownsIn } from '../../src/core/faults/restarts.ts';
import { nsPerMs } from '../../src/core/time.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { counted } from '../claims/shown.ts';
import { isResponse } from './error-classes.ts';
import { faultImpactsIn } from './disturbances.ts';

/**
 * Returns one note, or none if no node restarted. `marks` are the entries of nemeses and phases.
 */
export function brokenRequestNotes(
  marks: readonly Entry[],
  history: History,
  nodes: readonly string[],
): Finding[] {
  const shutdowns = shutdownsIn(marks);
  if (shutdowns.length === 0) return [];
  const broken = brokenBy(shutdowns, history);
  const restartIndexes = new Set(
    marks.filter(({ process }) => process === restart).map(({ index }) => index),
  );
  // A fault with a `miss` is known to have hit nothing.
  const otherFaults = faultImpactsIn(marks, nodes).filter(
    (each) => !restartIndexes.has(each.index) && !each.source?.miss,
  );
  const duringOtherFaults = broken.filter(([invoke, completion]) =>
    otherFaults.some(({ fromNs, toNs }) => fromNs <= completion.timeNs && invoke.timeNs <= toNs),
  ).length;
  const count = broken.length === 0 ? 'no request' : counted(broken.length, 'request');
  const caveat =
    duringOtherFaults === 0 ? '' : ` (${grouped(duringOtherFaults)} of them during another fault)`;
  return [
    {
      type: 'broken-requests',
      kind: 'note',
      summary: `${counted(shutdowns.length, 'restart')} interrupted ${count}${caveat}; shutdowns: ${describeShutdowns(shutdowns)}`,
      entries: broken.slice(0, entriesMax).map(([invoke]) => invoke.index),
      details: { restarts: shutdowns.length, broken: broken.length, duringOtherFaults },
    },
  ];
}

const restart = nemesisProcess('restart');
const entriesMax = 50;

/**
 * Returns the operations without a response that were open at a node between its signal and the
 * moment when it stopped listening, `listenedMs` later.
 */
function brokenBy(shutdowns: readonly RecordedShutdown[], history: History) {
  const byNode = Map.groupBy(shutdowns, ({ node }) => node);
  const broken: (readonly [invoke: Entry, completion: Entry])[] = [];
  for (const [invoke, completion] of entryPairsOf(eachEntry(history))) {
    if (completion?.node === undefined || !gotNoResponse(completion)) continue;
    const wasAccepted = ({ atNs, listenedMs }: RecordedShutdown): boolean => {
      const signalNs = atNs - history.header.originNs;
      return invoke.timeNs <= signalNs + listenedMs * nsPerMs && completion.timeNs >= signalNs;
    };
    if (byNode.get(completion.node)?.some(wasAccepted)) broken.push([invoke, completion]);
  }
  return broken;
}

/**
 * Whether the request may have been sent, and no response came. A status such as 503 is a response,
 * and a refused connection means that the request was never sent.
 */
function gotNoResponse(completion: Entry): boolean {
  const { type, error = '' } = completion;
  if (isResponse(completion) || errorWithResponse.test(error) || /\bECONNREFUSED\b/.test(error))
    return false;
  return type === 'info' || /^read-unanswered|\b(?:ECONNRESET|EPIPE|ETIMEDOUT)\b/.test(error);
}

/**
 * Matches errors that imply a response: those of dsp's clients and actions, and the HTTP statuses
 * that custom clients often throw.
 */
const errorWithResponse =
  /^(?:node-failed|bad-answer|assertion failed)$|\b(?:HTTP|status) \d{3}\b/i;

/** `4 ended with exit code 0 within 35 ms, 1 was killed after the grace period of 5 s` */
function describeShutdowns(shutdowns: readonly RecordedShutdown[]): string {
  return Array.from(Map.groupBy(shutdowns, describeEnding), ([ending, same]) => {
    const slowestMs = same.reduce((most, { tookMs }) => Math.max(most, tookMs), 0);
    const time = same[0]!.endedBy === 'itself' ? ` within ${grouped(slowestMs)} ms` : '';
    const orphans = same.some((each) => each.orphans)
      ? ' and left processes running, which were killed: does the command pass the signal on?'
      : '';
    const shell = same.some((each) => each.behindShell)
      ? " (the image's shell does not pass the signal on: start the program with `exec`)"
      : '';
    return `${grouped(same.length)} ${ending}${time}${shell || orphans}`;
  }).join(', ');
}

function describeEnding({ endedBy, how, graceSeconds }: RecordedShutdown): string {
  if (endedBy === 'grace-period')
    return `ended by SIGKILL after the grace period of ${graceSeconds} s`;
  if (endedBy === 'other-fault') return 'ended by another fault';
  return `ended ${how.startsWith('exit') ? 'with' : 'by'} ${how}`;
}
