/**
 * Finds a database connection that a service kept using after the `failover` nemesis had made it
 * read-only. The nemesis records such a connection as evidence when it stops.
 *
 * The check of recovery can miss this bug: if the service's pool has also opened a new connection,
 * every client succeeds after a few attempts.
 */
import { fields } from '../../src/core/data/fields.ts';
import { evidenceOf } from '../../src/core/faults/evidence.ts';
import { gradeOf } from '../../src/core/findings/grades.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import {
  type Entry,
  isClient,
  nemesisProcess,
  phaseProcess,
} from '../../src/core/history/entry.ts';
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { grouped } from '../../src/core/text/numbers.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { isResponse } from './error-classes.ts';
import { numberInMark } from './marks.ts';

/**
 * A connection is reported only if it stayed in use for at least this long. Several refused writes
 * alone prove nothing, because pipelined writes are all refused before the sender can react.
 */
const secondsMin = 2;
/**
 * A violation needs at least this many refused writes, because a correct pool may drop a connection
 * only after a few errors.
 */
const refusalsMin = 10;

/**
 * Returns a violation if the connection outlasted the recovery bound and clients still failed.
 * Otherwise the finding is a warning.
 */
export function keptConnection(
  marks: readonly Entry[],
  history: HistoryEntries,
): Finding | undefined {
  const failovers = marks.filter(({ process }) => process === nemesisProcess('failover'));
  const stop = failovers.findLast(({ f, type }) => f === 'stop' && type === 'ok');
  const { from, to, seconds, refusals } = fields(evidenceOf(stop?.value)['kept']);
  if (typeof seconds !== 'number' || seconds < secondsMin) return undefined;
  const recover = marks.find(({ process, f }) => process === phaseProcess && f === 'recover');
  const recoveryBoundSeconds = (recover && numberInMark(recover, 'boundSeconds')) ?? Infinity;
  // Find a client that got no response later than the recovery bound after the failover began.
  const { index, timeNs } = failovers[0]!;
  const failure = eachEntry(history, index, stop!.index)
    .filter(
      (each) => isClient(each.process) && each.timeNs > timeNs + recoveryBoundSeconds * nsPerSecond,
    )
    .find((each) => each.type !== 'invoke' && !isResponse(each));
  const title = 'a connection stayed in use after a failover had made it read-only';
  const summary = `${String(from)} kept a read-only connection to ${String(to)} for ${Math.round(seconds)} s after a failover, and ${grouped(Number(refusals))} writes failed on it`;
  const finding = { type: 'kept-connection', summary, details: { from, to, seconds, refusals } };
  const hasLasted = seconds > recoveryBoundSeconds && Number(refusals) >= refusalsMin;
  return hasLasted && failure !== undefined
    ? { ...finding, ...gradeOf({ harm: 'stall' }), entries: [failure.index] }
    : { ...finding, ...gradeOf({ harm: 'none' }), title, entries: [stop!.index] };
}
