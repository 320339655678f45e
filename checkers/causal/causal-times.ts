/**
 * The `causal-times` checker: a write has a higher timestamp than all its possible causes.
 *
 * Those are the writes that its client had made or read before, and their own causes in turn. It is
 * enough to compare a write with what its own client had seen: longer causal chains consist of such
 * steps.
 *
 *   process 0: write x 1, at time 50
 *   process 1: read x 1 of time 50, write y 2 at time 8       <- the effect seems older
 *
 * The values that were read must be causal too, as checked by `causal`. Source: Lamport 1978, the
 * clock condition.
 */
import type { ProcessId } from '../../src/core/history/entry.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import { violation } from '../claims/findings.ts';
import type { Meter } from '../meter.ts';
import { readCheckerOptions, booleanOption, type RawCheckerOptions } from '../claims/options.ts';
import { counted } from '../claims/shown.ts';
import { unexpectedValueError } from '../claims/values.ts';
import { judgeCausally } from './causal.ts';

/**
 * The option `timesAlone` checks only timestamps, for stores whose reads may miss the causes of
 * values that they have already returned.
 */
export function causalTimesFrom(options: RawCheckerOptions): Claim {
  const { timesAlone = false } = readCheckerOptions('causal-times', options, {
    timesAlone: booleanOption,
  });
  return {
    name: 'causal-times',
    description: 'every write has a higher timestamp than all writes that may have caused it',
    reads: ['read', 'write'],
    objects: 'together',
    judge: (operations, meter) => judge(operations, meter, timesAlone),
    held: ({ writesCompared = 0 }) =>
      `${counted(writesCompared, 'write')} with higher timestamps than their causes`,
  };
}

function judge(
  operations: readonly Operation[],
  meter: Meter,
  timesAlone: boolean,
): ClaimJudgement {
  const timed = operations.filter(({ outcome }) => outcome === 'ok').map(timedOf);
  const { findings, writesCompared } = compareTimes(timed);
  if (writesCompared === 0)
    return { findings, figures: {}, vacuous: 'no client wrote after it had observed a write' };
  if (timesAlone) return { findings, figures: { writesCompared } };
  // Check the values too, with the timestamps stripped from the results and null as initial value.
  const values = new Map(timed.map(({ operation, value }) => [operation, value]));
  const causal = judgeCausally(
    operations.map((each) => ({ ...each, output: values.get(each) })),
    null,
    meter,
  );
  return {
    findings: [...findings, ...causal.findings],
    figures: { ...causal.figures, writesCompared },
  };
}

interface Timed {
  readonly operation: Operation;
  readonly value: unknown;
  readonly time: number;
}

/** Both reads and writes return a value and the timestamp of its write. */
function timedOf(operation: Operation): Timed {
  const { output } = operation;
  if (!Array.isArray(output) || typeof output[1] !== 'number')
    throw unexpectedValueError(operation, output, '[value, time]', operation.completeIndex);
  const [value, time] = output as [unknown, number];
  return { operation, value, time };
}

/** `timed` is sorted by invocation, which is also each client's program order. */
function compareTimes(timed: readonly Timed[]) {
  // For each client, the operation with the highest timestamp that it has seen so far.
  const newest = new Map<ProcessId, Timed>();
  const findings: Finding[] = [];
  let writesCompared = 0;
  for (const each of timed) {
    const { process, f } = each.operation;
    const before = newest.get(process);
    if (f === 'write' && before !== undefined && before.time > 0) {
      writesCompared++;
      if (each.time <= before.time) findings.push(tooEarly(each, before));
    }
    if (before === undefined || each.time > before.time) newest.set(process, each);
  }
  return { findings, writesCompared };
}

function tooEarly(write: Timed, cause: Timed): Finding {
  const { process } = write.operation;
  const verb = cause.operation.f === 'read' ? 'read' : 'written';
  return violation(
    'timestamp-before-cause',
    `client ${process} wrote at time ${write.time}, after it had ${verb} a write of time ${cause.time}`,
    [write.operation, cause.operation],
  );
}
