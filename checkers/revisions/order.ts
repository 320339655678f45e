/** Checks that revisions respect real time, and that each belongs to exactly one write. */
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import { violation } from '../claims/findings.ts';
import type { KnownEvents, WatchEvent } from '../watch/events.ts';
import { revisionReadOf } from './responses.ts';

interface Numbered {
  readonly operation: Operation;
  readonly revision: number;
}

/**
 * An operation must have at least the revision of each one that ended before it began, and a write
 * a higher one.
 */
export function revisionsGoingBack(operations: readonly Operation[]): Finding[] {
  const numbered = operations.flatMap(numberedOf);
  const byEnd = numbered.toSorted((a, b) => endOf(a) - endOf(b));
  const findings: Finding[] = [];
  let endedCount = 0;
  let highest: Numbered | undefined;
  for (const { operation, revision } of numbered) {
    // The operation itself ends later, so this stops within the list.
    for (; endOf(byEnd[endedCount]!) < operation.invokeIndex; endedCount++) {
      const ended = byEnd[endedCount]!;
      if (ended.revision > (highest?.revision ?? -Infinity)) highest = ended;
    }
    const isWrite = operation.f === 'write';
    if (highest === undefined || revision >= highest.revision + Number(isWrite)) continue;
    const earlier = `although an earlier ${highest.operation.f} had revision ${highest.revision}`;
    findings.push(
      violation(
        isWrite ? 'reused-revision' : 'stale-read',
        `a ${operation.f} of ${String(operation.key)} got revision ${revision}, ${earlier}`,
        [operation, highest.operation],
      ),
    );
  }
  return findings;
}

const endOf = ({ operation }: Numbered): number => operation.completeIndex!;

function numberedOf(operation: Operation): Numbered[] {
  const { f, outcome, output } = operation;
  if (outcome !== 'ok') return [];
  if (f === 'write') return [{ operation, revision: output as number }];
  return f === 'read' ? [{ operation, revision: revisionReadOf(operation).revision }] : [];
}

/** A write changes one key, so a revision with two keys was given out twice. */
export function sharedRevisions(known: KnownEvents): Finding[] {
  return [...known].flatMap(([revision, byKey]) => {
    const [first, second] = byKey.values();
    if (second === undefined) return [];
    const summary = `revision ${revision} is a write of ${first!.key}, and also one of ${second.key}`;
    return [violation('shared-revision', summary, laterFirst(first!, second))];
  });
}

/** Finds values that have more revisions than there were writes of them. */
export function writesWithTwoRevisions(
  events: readonly WatchEvent[],
  writes: ReadonlyMap<string, readonly Operation[]>,
): Finding[] {
  const byWrite = Map.groupBy(events, ({ key, value }) => writeName(key, value));
  return [...byWrite].flatMap(([name, same]) => {
    // The checker of watches reports an event that was never written.
    const extra = same[Math.max(1, writes.get(name)?.length ?? 0)];
    if (extra === undefined) return [];
    const first = same[0]!;
    const what = extra.value === 'null' ? 'deletion' : `write of ${extra.value}`;
    const summary = `one ${what} at ${extra.key} has revision ${first.revision}, and also ${extra.revision}`;
    return [violation('renumbered-write', summary, laterFirst(first, extra))];
  });
}

/** The writes that may have taken effect, by `writeName`. */
export const possibleWrites = (operations: readonly Operation[]): Map<string, Operation[]> =>
  Map.groupBy(
    operations.filter(({ f, outcome }) => f === 'write' && outcome !== 'fail'),
    ({ key, input }) => writeName(String(key), JSON.stringify(input ?? null)),
  );

/** `value` is JSON text. */
export const writeName = (key: string, value: string): string => `${value} ${key}`;

/** A finding is placed at its first entry, which should be the one that revealed it. */
const laterFirst = (a: WatchEvent, b: WatchEvent): Operation[] =>
  [a.operation, b.operation].toSorted((x, y) => y.completeIndex! - x.completeIndex!);
