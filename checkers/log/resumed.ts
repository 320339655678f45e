/**
 * Checks consumers of a Kafka-style log that resume at a committed offset.
 *
 * Clients commit only what they have polled. So if the system lists a committed offset beyond a
 * record that no poll has reached, no client committed it, and the consumer skips that record. An
 * offset that is one more than the highest polled one skips nothing, and is allowed.
 */
import { fields } from '../../src/core/data/fields.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { violation } from '../claims/findings.ts';
import { truncatedJson } from '../claims/shown.ts';
import type { Meter } from '../meter.ts';
import type { LogOfKey } from './records.ts';

/** Judges each `assign` whose result has `offsets` by key. At most one finding for a key. */
export function resumedTooFar(
  operations: readonly Operation[],
  byKey: ReadonlyMap<string, LogOfKey>,
  meter: Meter,
): Finding[] {
  // A poll that did not succeed may have committed records that the history does not have.
  const uncertainFrom =
    operations.find(({ f, outcome }) => f === 'poll' && outcome !== 'ok')?.invokeIndex ?? Infinity;
  const found = new Map<string, Finding>();
  for (const assign of operations) {
    if (assign.f !== 'assign' || assign.outcome !== 'ok' || assign.completeIndex! > uncertainFrom)
      continue;
    for (const [key, offset] of Object.entries(fields(fields(assign.output)['offsets']))) {
      const log = byKey.get(key);
      if (log === undefined || typeof offset !== 'number' || found.has(key)) continue;
      const finding = skipOf(assign, key, offset, log, meter);
      if (finding !== undefined) found.set(key, finding);
    }
  }
  return [...found.values()];
}

/**
 * Returns a finding if an acknowledged record lies between the highest offset that was polled
 * before `assign` ended and the offset that `assign` returned.
 */
function skipOf(
  assign: Operation,
  key: string,
  committedOffset: number,
  { sends, polls }: LogOfKey,
  meter: Meter,
): Finding | undefined {
  let highest = -Infinity;
  for (const { operation, records } of polls) {
    meter.step();
    if (operation.invokeIndex > assign.completeIndex!) break;
    for (const { offset } of records) highest = Math.max(highest, offset);
    if (highest >= committedOffset - 1) return undefined;
  }
  const skipped = sends.find(
    ({ offset }) => offset !== undefined && offset > highest && offset < committedOffset,
  );
  if (skipped === undefined) return undefined;
  const polled = highest === -Infinity ? 'any record' : `beyond offset ${highest}`;
  return violation(
    'offset-never-committed',
    `the committed offset of ${truncatedJson(key)} was listed as ${committedOffset}, but no client had polled ${polled}; client ${assign.process} would skip the record at offset ${skipped.offset}`,
    [assign, skipped.operation],
  );
}
