/**
 * Finds the holders that have been replaced while they run, and have logged no release.
 *
 * Workers that log little and have no generation give no proof of who came first. None is needed:
 * a buffer is emptied as a whole, so a node whose release did not come with its acquisition still
 * held the lock when that line arrived.
 */
import type { HolderRule } from '../model/event-rules.ts';
import { nsPerSecond } from '../time.ts';
import type { NodeConditions } from './node-conditions.ts';
import type { RuleEvent } from './rule-event.ts';
import type { Lock, Tenure, Tenures } from './tenures.ts';

export const overlapNsMin = nsPerSecond;

export interface KeptLock {
  readonly tenure: Tenure;
  readonly successor: RuleEvent;
}

export class KeptLocks {
  readonly #rule: HolderRule;
  readonly #tenures: Tenures;
  readonly #conditions: NodeConditions;

  constructor(rule: HolderRule, tenures: Tenures, conditions: NodeConditions) {
    this.#rule = rule;
    this.#tenures = tenures;
    this.#conditions = conditions;
  }

  /** Whether a missing release means that there was none. Never in the trace of an old run. */
  get expectsReleases(): boolean {
    const sources = this.#rule.released.flatMap((name) => this.#conditions.sourceOf(name) ?? []);
    return sources.includes('log') || (sources.length > 0 && this.#tenures.hasReleases);
  }

  /** Those that must still log a release. */
  owing(nowNs: number): KeptLock[] {
    return this.#all(nowNs).filter((kept) => !hasYielded(kept));
  }

  /** One that has left the work to its successor, so that it only failed to say so. */
  yielded(): KeptLock | undefined {
    return this.#all(Infinity).find(hasYielded);
  }

  /** The acquisition that followed the tenure's, for a lock whose lines prove no order. */
  presumedSuccessor(lock: Lock, tenure: Tenure, nowNs: number): RuleEvent | undefined {
    if (!this.expectsReleases) return undefined;
    const conditions = this.#conditions;
    const hasFollowed = ({ first, release }: Tenure): boolean => {
      const untilNs = release?.timeNs ?? Math.min(nowNs, conditions.endNs(first));
      return first.timeNs >= tenure.first.timeNs && untilNs - first.timeNs >= overlapNsMin;
    };
    // If neither ever gives the lock up, it does not matter whose line is stale.
    const isShared = (other: Tenure): boolean => this.#isOpen(tenure) && this.#isOpen(other);
    return lock
      .values()
      .filter((other) => other !== tenure && hasFollowed(other))
      .find((other) => isShared(other) || !conditions.mayBeStale(other.first))?.first;
  }

  #all(nowNs: number): KeptLock[] {
    const { locks, hasActs, hasReleases } = this.#tenures;
    if (!this.expectsReleases && (hasActs || !hasReleases)) return [];
    const kept: KeptLock[] = [];
    for (const lock of locks.values())
      for (const tenure of lock.values()) {
        if (tenure.isReported || !this.#isOpen(tenure)) continue;
        const successor = tenure.successor ?? this.presumedSuccessor(lock, tenure, nowNs);
        if (successor !== undefined) kept.push({ tenure, successor });
      }
    return kept;
  }

  #isOpen({ first, release }: Tenure): boolean {
    return release === undefined && this.#conditions.isRunning(first);
  }
}

/** A worker that checks its lease before each act may never log that it has lost it. */
const hasYielded = ({ tenure: { last, rivalActNs = -Infinity }, successor }: KeptLock): boolean =>
  rivalActNs - Math.max(last.timeNs, successor.timeNs) >= overlapNsMin;
