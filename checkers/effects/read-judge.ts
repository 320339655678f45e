/** Follows the reading actions of a sweep from census to census, and finds those that are stale. */
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import type { ServersRead } from '../../src/core/model/effects.ts';
import { hasMethod } from '../../src/core/history/request-line.ts';
import { type EffectCaveat, harmless } from '../intent/caveats.ts';
import type { Flaw } from './flaw.ts';
import {
  isReading,
  pairOf,
  type ReadAfterWrite,
  readsAfterWrites,
  staleRead,
  usuallyCurrent,
} from './stale-reads.ts';

export class ReadJudge {
  /** The pairs of a reading and a writing action that are judged, such as `read comment`. */
  pairs: ReadonlySet<string> = new Set();
  /** The pairs whose reads lag even without a fault, so that a short delay is their design. */
  #lagging: ReadonlySet<string> = new Set();
  /** How many actions have been looked at. */
  #position = 0;
  /** The last read of each pair at each key and node. */
  readonly #latest = new Map<string, ReadAfterWrite>();
  /** For each pair, the most writes that one result has shown. */
  readonly #longest = new Map<string, number>();

  /** The reading actions of those pairs. */
  get actions(): readonly string[] {
    const reads = this.#latest.values().map(({ read }) => read.action);
    return [...new Set(reads)];
  }

  /** Whether this read, one of the `recent` actions, misses a write that it usually shows. */
  isNewlyStale(read: PerformedAction, recent: readonly PerformedAction[]): boolean {
    if (this.pairs.size === 0 || !isReading(read)) return false;
    return readsAfterWrites([read], recent).some(
      (each) =>
        this.pairs.has(pairOf(each)) && each.shows === 'older' && !this.#lagging.has(pairOf(each)),
    );
  }

  /** Takes all actions so far. Returns the flaws of the new reads, and of those that still last. */
  update(actions: readonly PerformedAction[], sources: ReadonlyMap<number, ServersRead>): Flaw[] {
    const added = readsAfterWrites(actions.slice(this.#position).filter(isReading), actions);
    // The first census follows the load of the calm step.
    if (this.#position === 0) {
      this.pairs = usuallyCurrent(added);
      this.#lagging = new Set(added.filter(({ shows }) => shows === 'older').map(pairOf));
    }
    this.#position = actions.length;
    const judged = added.filter((each) => this.pairs.has(pairOf(each)));
    for (const each of judged) {
      const pair = pairOf(each);
      this.#longest.set(pair, Math.max(each.shownCount, this.#longest.get(pair) ?? 0));
      this.#latest.set(`${pair} ${each.read.key} ${each.read.node}`, each);
    }
    // A key that was written again has another current value, which no read has asked for.
    const lastWriteNs = new Map<PerformedAction['key'], number>();
    for (const action of actions)
      if (action.outcome !== 'fail' && !action.requests.every((line) => hasMethod(line, 'GET')))
        lastWriteNs.set(action.key, action.callNs);
    const lasting = new Set(
      this.#latest
        .values()
        .filter(
          (each) => this.#isStale(each) && lastWriteNs.get(each.read.key)! < each.read.callNs,
        ),
    );
    const stale = judged.filter((each) => this.#isStale(each) && !this.#lagging.has(pairOf(each)));
    const flawOf = (each: ReadAfterWrite, caveat?: EffectCaveat): Flaw =>
      staleRead(each, sources.get(each.read.id), caveat);
    return [
      ...Array.from(lasting, (each) => flawOf(each)),
      ...stale.map((each) => flawOf(each, harmless('the service may accept a short delay'))),
    ];
  }

  /** A list that is as long as any may be a full page, which has no room for the last write. */
  #isStale(each: ReadAfterWrite): boolean {
    const isFullPage = each.shownCount > 1 && each.shownCount >= this.#longest.get(pairOf(each))!;
    return each.shows === 'older' && !isFullPage;
  }
}
