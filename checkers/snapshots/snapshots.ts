/**
 * The `snapshots` checker: reads at a timestamp return one consistent state, which never changes.
 *
 * The checker reads registers that are always written together, with the same value:
 *
 *   read at 50: 7 7 7 · read at 60: 8 8 7          <- torn: part of a transaction is visible
 *   read at 50: 7 7 7 · later again at 50: 8 8 8   <- the state of a time has changed
 *   read at 50: 7 · at 60: 8 · at 70: 7            <- as time went on, an old value came back
 *
 * Whether the current state is new enough is not checked: that is a matter of linearizability.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import { violation, withStory } from '../claims/findings.ts';
import { noWriteToRead, readsFollowWrite } from '../claims/vacuity.ts';
import { counted, truncatedJson } from '../claims/shown.ts';
import { unexpectedValueError } from '../claims/values.ts';

export const snapshots: Claim = {
  name: 'snapshots',
  description: 'a read as of a time returns one state, the same whenever it is repeated',
  reads: ['read', 'read-again', 'write'],
  objects: 'by-key',
  judge,
  held: ({ snapshotsRead = 0, readAgain = 0 }) =>
    `${counted(snapshotsRead, 'snapshot')}, ${readAgain} of them read before`,
};

interface Snapshot {
  readonly operation: Operation;
  readonly time: number;
  readonly values: readonly unknown[];
}

function judge(operations: readonly Operation[]): ClaimJudgement {
  const read = operations.filter(({ f, outcome }) => f !== 'write' && outcome === 'ok');
  const sorted = read.map(snapshotOf).toSorted((a, b) => a.time - b.time);
  const torn = sorted.filter(({ values }) => new Set(values).size > 1).map(tornSnapshot);
  const byTime = Map.groupBy(sorted, ({ time }) => time);
  const changed = [...byTime.values()].flatMap(changedSnapshot);
  const findings = [...torn, ...changed];
  return {
    findings: findings.length > 0 ? findings : findRevertedValue(sorted),
    figures: { snapshotsRead: sorted.length, readAgain: sorted.length - byTime.size },
    ...vacuityOf(operations, sorted),
  };
}

function vacuityOf(
  operations: readonly Operation[],
  snapshots: readonly Snapshot[],
): Pick<ClaimJudgement, 'vacuous'> {
  if (snapshots.length === 0) return { vacuous: 'no snapshot was read' };
  const hasValues = snapshots.some(({ values }) => values.some((value) => value !== null));
  return hasValues || readsFollowWrite(operations) ? {} : { vacuous: noWriteToRead };
}

/** A read returns a timestamp, and the values of the registers at that time. */
function snapshotOf(operation: Operation): Snapshot {
  const { output } = operation;
  if (!Array.isArray(output) || typeof output[0] !== 'number' || !Array.isArray(output[1]))
    throw unexpectedValueError(operation, output, '[time, values]', operation.completeIndex);
  const [time, values] = output as [number, unknown[]];
  return { operation, time, values };
}

const tornSnapshot = ({ operation, time, values }: Snapshot): Finding =>
  violation(
    'torn-snapshot',
    `at time ${time} registers that are written together were ${truncatedJson(values)}`,
    [operation],
  );

/** Compares snapshots that all have the same timestamp. */
function changedSnapshot([first, ...others]: readonly Snapshot[]): Finding[] {
  const expected = JSON.stringify(first!.values);
  const other = others.find(({ values }) => JSON.stringify(values) !== expected);
  return other === undefined
    ? []
    : [
        violation(
          'unrepeatable-snapshot',
          `at time ${other.time} the registers were ${first!.values.map(truncatedJson).join(' ')}, and ${other.values.map(truncatedJson).join(' ')} when they were read again`,
          [first!.operation, other.operation],
        ),
      ];
}

/** A replaced value does not come back, because each is written only once. */
function findRevertedValue(sorted: readonly Snapshot[]): Finding[] {
  let before: Snapshot | undefined;
  const replaced = new Set<unknown>();
  for (const each of sorted) {
    const [value] = each.values;
    const last = before?.values[0] ?? null;
    if (value !== last) replaced.add(last);
    if (before !== undefined && replaced.has(value))
      return [
        withStory(
          violation(
            'stale-snapshot',
            `the registers were ${truncatedJson(value)} again at time ${each.time}, after ${truncatedJson(last)} had replaced it`,
            [each.operation, before.operation],
          ),
          ...(value === null
            ? [
                `The read at that time found no version at all, though ${truncatedJson(last)} was read at the earlier time ${before.time}.`,
              ]
            : []),
        ),
      ];
    before = each;
  }
  return [];
}
