/**
 * Varies the keys of a sweep's load. With a few fixed keys, each write repairs what a fault did to
 * the one before, such as a stale entry of a cache. So a step retires keys while its fault lasts,
 * and the checks that follow see them as the fault left them.
 *
 * If the service accepts new keys, most keys are also replaced now and then. Each new key starts
 * with a burst, which races its first write.
 */
import type { Key } from '../../core/history/entry.ts';
import { type Clock, nsPerSecond } from '../../core/time.ts';

/** Far above ids and seeded data, and within a 32-bit integer. */
export const firstNewKey = 1_000_001;

/** A fault is invoked about this long after its load has started. */
const leadNs = 0.3 * nsPerSecond;
const retiredShareMax = 0.6;
const sparedShareMax = 0.2;
/** This many keys are never replaced, so that some data grows and stays contended. */
const lastingKeys = 2;
const roundsPerNewKey = 12;

interface RetiringFault {
  /** When it is expected to be invoked. */
  readonly expectedNs: number;
  readonly lengthNs: number;
  /** When its `start` was completed, or Infinity until then. */
  confirmedNs: number;
}

export class SweepKeys {
  usesNewKeys = false;
  readonly #clock: Pick<Clock, 'now'>;
  /** The workload's keys, each with its position in the order of their first use. */
  readonly #positions = new Map<Key, number>();
  /** The new key that stands for each of those, and how often it has been drawn. */
  readonly #replacements = new Map<Key, { readonly key: Key; rounds: number }>();
  readonly #spared = new Set<Key>();
  #newKeyCount = 1;
  #stepCount = 0;
  #isFrozen = false;
  /** The current fault, if it retires keys. */
  #fault: RetiringFault | undefined;

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  /** Brings the retired keys back. */
  beginStep(): void {
    this.#stepCount += 1;
    this.#fault = undefined;
    this.#spared.clear();
  }

  /**
   * Retires keys over `seconds`, unless the step does so already. `needsContention` is for a fault
   * that shows only if clients stay on the key that it holds. With infinite `seconds`, no key is
   * retired.
   */
  beginFault(seconds: number, needsContention: boolean): void {
    this.#isFrozen = needsContention;
    if (needsContention) return;
    this.#fault ??= {
      expectedNs: this.#clock.now() + leadNs,
      lengthNs: seconds * nsPerSecond,
      confirmedNs: Infinity,
    };
  }

  /** Notes that the `start` of the fault has been completed. Only the first of a step counts. */
  confirmFault(): void {
    if (this.#fault?.confirmedNs === Infinity) this.#fault.confirmedNs = this.#clock.now();
  }

  /** The key to use instead of one that the workload has drawn. */
  replace(drawn: Key, isBurst: boolean): Key {
    if (!this.#positions.has(drawn)) this.#positions.set(drawn, this.#positions.size);
    const key = this.live(drawn);
    if (!this.usesNewKeys || this.#positions.get(key)! < lastingKeys) return key;
    let current = this.#replacements.get(key) ?? { key, rounds: 0 };
    const isDue = isBurst && current.rounds >= roundsPerNewKey && !this.#isFrozen;
    if (isDue || this.#spared.has(current.key))
      current = { key: firstNewKey + this.#newKeyCount++, rounds: 0 };
    current.rounds += 1;
    this.#replacements.set(key, current);
    return current.key;
  }

  /** Retires a key at once, because a read has just found it stale. */
  spare(key: Key): void {
    const { size } = this.#positions;
    const sparedMax = size < 3 ? 0 : Math.max(1, Math.floor(sparedShareMax * size));
    if (!this.#isFrozen && this.#spared.size < sparedMax) this.#spared.add(key);
  }

  /** The key itself, or another of the workload's keys if it is retired. */
  live(key: Key): Key {
    const position = this.#positions.get(key);
    if (position === undefined) return key;
    const { size } = this.#positions;
    const retiredCount = Math.floor(this.#faultProgress() * retiredShareMax * size);
    // Each step retires other keys, so that none sells out sooner.
    const rank = (position + this.#stepCount) % size;
    if (rank >= retiredCount && !this.#spared.has(key)) return key;
    const live = [...this.#positions]
      .filter(
        ([each, at]) => (at + this.#stepCount) % size >= retiredCount && !this.#spared.has(each),
      )
      .map(([each]) => each);
    return live[rank % live.length] ?? key;
  }

  /**
   * From 0 before the current fault to 1 at its end. A `start` can take seconds. A restart does its
   * harm early in that time, but a kill on a busy host may do it late. So half of the progress
   * counts from when the fault was expected, and half from when it was confirmed.
   */
  #faultProgress(): number {
    if (this.#fault === undefined) return 0;
    const { expectedNs, confirmedNs, lengthNs } = this.#fault;
    const progressSince = (fromNs: number): number =>
      Math.min(1, Math.max(0, this.#clock.now() - fromNs) / lengthNs);
    return (progressSince(expectedNs) + progressSince(confirmedNs)) / 2;
  }
}
