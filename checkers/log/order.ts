/**
 * Checks that a log's offsets increase: within one poll, from one send of a process to its next,
 * and, without consumer groups, from one poll to the next.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { violation } from '../claims/findings.ts';
import { truncatedJson } from '../claims/shown.ts';
import type { LogOfKey, Poll } from './records.ts';

export function offsetOrderFindings(key: string, { sends, polls }: LogOfKey): Finding[] {
  const where = `of ${truncatedJson(key)}`;
  const withinPolls = polls.flatMap(({ operation, records }) =>
    nonIncreasingPairs(records.map(({ offset }) => ({ offset, operation }))).map(
      ([before, after]) =>
        violation(
          'unordered-poll',
          `one poll ${where} returned offset ${after.offset} after ${before.offset}`,
          [operation],
        ),
    ),
  );
  const acknowledged = sends.flatMap(({ operation, offset }) =>
    offset === undefined ? [] : [{ offset, operation }],
  );
  const betweenSends = byProcess(acknowledged).flatMap((ofProcess) =>
    nonIncreasingPairs(ofProcess).map(([before, after]) =>
      violation(
        'unordered-sends',
        `client ${after.operation.process} sent to offset ${before.offset} ${where} and then to ${after.offset}`,
        [before.operation, after.operation],
      ),
    ),
  );
  // A consumer that had to reconnect restarts from the beginning, so going back to the lowest
  // polled offset is allowed.
  const lowestOffset = polls
    .flatMap(({ records }) => records)
    .reduce(lowest, Number.POSITIVE_INFINITY);
  // A cursor is a consumer's unbroken run of polls. It is alone if no consumer group can move it.
  const alone = polls.filter(({ cursor }) => cursor?.isAlone);
  const betweenPolls = [...Map.groupBy(alone, ({ cursor }) => cursor).values()].flatMap(
    (ofCursor) =>
      nonIncreasingPairs(ofCursor.flatMap(endsOf))
        .filter(
          ([before, after]) => before.operation !== after.operation && after.offset > lowestOffset,
        )
        .map(([before, after]) =>
          violation(
            'consumer-went-back',
            `client ${after.operation.process} polled offset ${after.offset} ${where} after ${before.offset}`,
            [after.operation, before.operation],
          ),
        ),
  );
  return [...withinPolls, ...betweenSends, ...betweenPolls];
}

interface OffsetUse {
  readonly offset: number;
  readonly operation: Operation;
}

/** Returns the offsets of a poll's first and last record. */
const endsOf = ({ operation, records }: Poll): OffsetUse[] =>
  [records[0], records.at(-1)].flatMap((record) =>
    record === undefined ? [] : [{ offset: record.offset, operation }],
  );

const lowest = (least: number, { offset }: { readonly offset: number }): number =>
  Math.min(least, offset);

/** Neighbours whose second offset is not larger than the first. */
const nonIncreasingPairs = (uses: readonly OffsetUse[]): [OffsetUse, OffsetUse][] =>
  uses.flatMap((after, i) => {
    const before = uses[i - 1];
    return before === undefined || before.offset < after.offset ? [] : [[before, after]];
  });

const byProcess = (uses: readonly OffsetUse[]): OffsetUse[][] => [
  ...Map.groupBy(uses, ({ operation }) => operation.process).values(),
];
