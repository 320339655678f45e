/**
 * Bounds how early an observed event can have happened. A line may have waited in a buffer since
 * its process started. But a node did not win generation 20 before its status entered 19.
 */
import { isFromStatus, type Observed, type ObservedStamp } from '../../src/core/model/observed.ts';
import { nsPerSecond } from '../../src/core/time.ts';

/** How far a status, or a line that is flushed, may lag behind. This spans many polls. */
const lagNsMax = 10 * nsPerSecond;

export class EarliestTimes {
  /** By process, the generations that its status has entered. */
  readonly #entered = new Map<string, Observed<'generation-entered'>[]>();

  note(event: Observed<'generation-entered'>): void {
    if (isFromStatus(event))
      this.#entered.getOrInsertComputed(processOf(event), () => []).push(event);
  }

  certainNs(event: ObservedStamp & { readonly generation?: number }): number {
    const { seen, timeNs, generation = 0 } = event;
    if (isFromStatus(event)) return seen.sinceNs - lagNsMax;
    const lower = this.#entered
      .get(processOf(event))
      ?.findLast((status) => status.generation < generation && status.timeNs <= timeNs);
    return lower ? Math.max(seen.sinceNs, this.certainNs(lower)) : seen.sinceNs;
  }
}

/** Assumes that the node flushes its lines. */
export const likelyEarliestNs = (event: ObservedStamp): number =>
  isFromStatus(event)
    ? event.seen.sinceNs - lagNsMax
    : Math.max(event.seen.sinceNs, event.timeNs - lagNsMax);

/** With the group, because a status says nothing about the generations of a shard. */
const processOf = ({ node, seen }: ObservedStamp): string =>
  `${node} ${seen.start} ${seen.group ?? ''}`;
