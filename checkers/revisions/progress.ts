/**
 * Checks progress notifications. A client resumes its watch after the notified revision. It misses
 * events if that is too high, and gets events that it has not asked for if it is too low.
 */
import { firstWhere } from '../../src/core/data/sorted.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import { violation } from '../claims/findings.ts';
import type { WatchEvent } from '../watch/events.ts';
import { progressOf } from './responses.ts';

/** `events` are all known events, by ascending revision. */
export function wrongProgress(request: Operation, events: readonly WatchEvent[]): Finding[] {
  const { from, progress, delivered } = progressOf(request);
  if (progress === null) return [];
  const claim = `a watch from revision ${from} reported progress to ${progress}`;
  if (progress < from - 1)
    return [violation('progress-before-start', `${claim}, which is before its start`, [request])];
  const indexOf = (revision: number): number =>
    firstWhere(0, events.length, (i) => events[i]!.revision >= revision);
  const deliveredRevisions = new Set(delivered);
  const skipped = events
    .slice(indexOf(from), indexOf(progress + 1))
    .find(({ revision }) => !deliveredRevisions.has(revision));
  if (skipped === undefined) return [];
  const summary = `${claim} before it had delivered revision ${skipped.revision}`;
  return [violation('progress-before-event', summary, [request, skipped.operation])];
}
