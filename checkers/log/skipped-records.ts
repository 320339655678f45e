/**
 * Finds the records that a consumer skipped: it polled an earlier and a later one. Those that no
 * consumer ever polled are lost.
 */
import { firstWhere } from '../../src/core/data/sorted.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { violation } from '../claims/findings.ts';
import type { Meter } from '../meter.ts';
import { truncatedJson } from '../claims/shown.ts';
import type { ConsumerCursor } from './consumers.ts';
import type { LogOfKey, Poll } from './records.ts';

/**
 * Returns the findings by offset. A member of a consumer group may skip records that another has
 * polled, possibly in a response that was lost, but never within one response.
 */
export function skippedRecords(
  key: string,
  { sends, polls, firstLostResponse }: LogOfKey,
  meter: Meter,
): ReadonlyMap<number, Finding> {
  // By offset: the first poll that returned it, and the send that was acknowledged with it.
  const polled = new Map<number, Operation>();
  for (const { operation, records } of polls)
    for (const { offset } of records) if (!polled.has(offset)) polled.set(offset, operation);
  const acknowledged = new Map<number, Operation>();
  for (const { operation, offset } of sends)
    if (offset !== undefined) acknowledged.set(offset, operation);
  const usedOffsets = [...new Set([...polled.keys(), ...acknowledged.keys()])].toSorted(
    (a, b) => a - b,
  );
  const unpolled = usedOffsets.filter((offset) => !polled.has(offset));
  const findings = new Map<number, Finding>();
  for (const { after, before, operation, isShared } of gapsIn(polls)) {
    // Another member of the group may have got these records in a response that was lost.
    if (isShared && firstLostResponse < operation.completeIndex!) continue;
    const expected = isShared ? unpolled : usedOffsets;
    for (let i = firstAbove(expected, after); i < expected.length && expected[i]! < before; i++) {
      meter.step();
      const offset = expected[i]!;
      const others = [acknowledged.get(offset), polled.get(offset)].filter(
        (each) => each !== undefined,
      );
      const evidence = [operation, ...others];
      const toFinding = polled.has(offset) ? skipped : lost;
      if (!findings.has(offset)) findings.set(offset, toFinding(key, offset, evidence));
    }
  }
  return findings;
}

/** No record was polled between the two offsets. */
interface Gap {
  readonly after: number;
  readonly before: number;
  readonly operation: Operation;
  /** Other members of a group may have polled the records in it. */
  readonly isShared: boolean;
}

/**
 * Returns the jumps in offsets within each poll, and between consecutive polls of one cursor (a
 * consumer's unbroken run of polls).
 */
function gapsIn(polls: readonly Poll[]): Gap[] {
  const gaps: Gap[] = [];
  const lastOffsetByCursor = new Map<ConsumerCursor, number>();
  for (const { operation, cursor, records } of polls) {
    // The offset that the consumer polled last; undefined if its position is unknown.
    let after =
      cursor && (lastOffsetByCursor.get(cursor) ?? (cursor.isFromStart ? -Infinity : undefined));
    // Only the gap before a poll's first record can be shared with a consumer group.
    let isShared = !cursor?.isAlone;
    for (const { offset } of records) {
      if (after !== undefined && offset > after + 1)
        gaps.push({ after, before: offset, operation, isShared });
      after = offset;
      isShared = false;
    }
    if (cursor && after !== undefined) lastOffsetByCursor.set(cursor, after);
  }
  return gaps;
}

const firstAbove = (sorted: readonly number[], value: number): number =>
  firstWhere(0, sorted.length, (i) => sorted[i]! > value);

const lost = (key: string, offset: number, evidence: readonly Operation[]): Finding =>
  violation(
    'lost-record',
    `the record at offset ${offset} of ${truncatedJson(key)} was acknowledged, skipped, and never polled`,
    evidence,
  );

const skipped = (key: string, offset: number, evidence: readonly Operation[]): Finding =>
  violation(
    'skipped-record',
    `the record at offset ${offset} of ${truncatedJson(key)} was skipped by one consumer and polled by another`,
    evidence,
  );
