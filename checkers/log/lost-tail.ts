/**
 * Finds acknowledged records that were lost when the end of a log was truncated. No consumer skips
 * these, because nothing follows them.
 *
 * That a record was not polled proves nothing, because a consumer may stop early. It is lost if the
 * log is known to end before it: a consumer read to the end in the final reads, or a record that
 * was appended later has no higher offset. If the final reads have any record beyond such an end,
 * it was not the end.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { violation } from '../claims/findings.ts';
import { truncatedJson } from '../claims/shown.ts';
import type { Meter } from '../meter.ts';
import type { ConsumerCursor } from './consumers.ts';
import type { LogOfKey, Poll, Send } from './records.ts';

/**
 * Returns the findings by offset. `finalReads` is the index of the `final-reads` mark. Valid only
 * if there are no consumer groups.
 */
export function lostTail(
  key: string,
  { sends, polls }: LogOfKey,
  finalReads: number,
  meter: Meter,
): ReadonlyMap<number, Finding> {
  const polledAtEnd = new Set(
    polls
      .filter(({ operation }) => operation.invokeIndex > finalReads)
      .flatMap(({ records }) => records.map(({ value }) => JSON.stringify(value))),
  );
  const acknowledged = sends.filter(({ offset }) => offset !== undefined) as Acknowledged[];
  const lost = new Map<number, Finding>();
  // For each sign that the log ended at an offset, the records acknowledged at or beyond that
  // offset before then are lost.
  for (const { offset: end, operation, why } of [
    ...endsRead(polls, finalReads),
    ...overwrites(sends),
  ]) {
    const beyond = acknowledged.filter((send) => {
      meter.step();
      return send.offset >= end && send.operation.completeIndex! < operation.invokeIndex;
    });
    if (beyond.some(({ value }) => polledAtEnd.has(JSON.stringify(value)))) continue;
    for (const { operation: send, offset, value } of beyond) {
      const summary = `the record ${truncatedJson(value)} at offset ${offset} of ${truncatedJson(key)} was acknowledged, but ${why}`;
      lost.set(offset, violation('lost-record', summary, [send, operation]));
    }
  }
  return lost;
}

type Acknowledged = Send & { readonly offset: number };

/** Proof that the log had no record from this offset on when the operation was invoked. */
interface End {
  readonly offset: number;
  readonly operation: Operation;
  readonly why: string;
}

/**
 * Returns the ends that final polls reached. Only a cursor, a consumer's unbroken run of polls,
 * that began at the start of the log counts.
 */
function endsRead(polls: readonly Poll[], finalReads: number): End[] {
  const nextOffsetByCursor = new Map<ConsumerCursor, number>();
  return polls.flatMap(({ operation, cursor, isToEnd, records }) => {
    if (!cursor?.isFromStart) return [];
    const last = records.at(-1)?.offset;
    const offset = last === undefined ? (nextOffsetByCursor.get(cursor) ?? -Infinity) : last + 1;
    nextOffsetByCursor.set(cursor, offset);
    if (!isToEnd || operation.invokeIndex < finalReads) return [];
    const why =
      offset === -Infinity
        ? 'the log is empty in the final reads'
        : `the log ends at offset ${offset - 1} in the final reads`;
    return [{ offset, operation, why }];
  });
}

/**
 * Finds sends whose offset is not above one that was acknowledged before. Repeated values do not
 * count, because a store may return the offset that they already have.
 */
function overwrites(sends: readonly Send[]): End[] {
  const returned = sends
    .filter(({ offset }) => offset !== undefined)
    .toSorted((a, b) => a.operation.completeIndex! - b.operation.completeIndex!);
  const values = new Set<string>();
  // `highest` is the highest offset acknowledged before the current send began, and `next` the
  // index of the first send in `returned` that it does not cover yet.
  let highest = -Infinity;
  let next = 0;
  return sends.flatMap(({ operation, offset, value }) => {
    for (
      ;
      returned[next] && returned[next]!.operation.completeIndex! < operation.invokeIndex;
      next++
    )
      highest = Math.max(highest, returned[next]!.offset!);
    const isRepeated = values.has(JSON.stringify(value));
    values.add(JSON.stringify(value));
    if (offset === undefined || offset > highest || isRepeated) return [];
    return [{ offset, operation, why: `a later record has offset ${offset}` }];
  });
}
