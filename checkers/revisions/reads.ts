/** Checks that each read returned the value that its key had at the read's revision. */
import { firstWhere } from '../../src/core/data/sorted.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import { violation } from '../claims/findings.ts';
import type { WatchEvent } from '../watch/events.ts';
import { writeName } from './order.ts';
import { revisionReadOf } from './responses.ts';

/**
 * `events` are all known events, by ascending revision. A read that differs from the last of them
 * may have seen a write whose outcome is unknown, and whose event no watch has delivered.
 */
export function wrongReads(
  reads: readonly Operation[],
  events: readonly WatchEvent[],
  writes: ReadonlyMap<string, readonly Operation[]>,
): Finding[] {
  const byKey = Map.groupBy(events, ({ key }) => key);
  const byWrite = Map.groupBy(events, ({ key, value }) => writeName(key, value));
  return reads.flatMap((read) => {
    const key = String(read.key);
    const { value, revision } = revisionReadOf(read);
    const seen = JSON.stringify(value);
    const ofKey = byKey.get(key) ?? [];
    const last = ofKey[firstWhere(0, ofKey.length, (i) => ofKey[i]!.revision > revision) - 1];
    if (seen === (last?.value ?? 'null')) return [];
    const name = writeName(key, seen);
    const candidates = writes.get(name) ?? [];
    const hasUnplacedWrite =
      candidates.length > (byWrite.get(name)?.length ?? 0) &&
      candidates.some((each) => each.outcome === 'info' && each.invokeIndex < read.completeIndex!);
    if (hasUnplacedWrite) return [];
    const expected =
      last === undefined
        ? 'it had no value yet'
        : `revision ${last.revision} gave it ${last.value}`;
    const summary = `a read of ${key} returned ${seen} at revision ${revision}, but ${expected}`;
    return [violation('wrong-read', summary, last === undefined ? [read] : [read, last.operation])];
  });
}
