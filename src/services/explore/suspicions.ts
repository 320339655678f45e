/**
 * The differences that an exploration has found. A new violation might come from what earlier
 * trials left in the service's memory, so it is only a suspicion until it has shown again after a
 * restart. Suspicions of all subjects are collected, so that one restart serves them all.
 */
import type { TrialDifference } from '../../../checkers/explore/oracle.ts';
import type { Disturbance } from '../../core/model/explore.ts';
import type { ExploreContext } from './context.ts';
import type { TrialQueue } from './trial-queue.ts';

/** What one trial, or one set of serial runs, has shown. */
export interface Suspicion {
  readonly queue: TrialQueue;
  /** The worst first. */
  readonly differences: readonly TrialDifference[];
  /** Absent if a serial run showed the differences. */
  readonly disturbance?: Disturbance;
  /** See `TrialOutcome.mayBeNoise`. */
  readonly mayBeNoise: boolean;
  /** An estimate of the time that its confirmation takes. */
  readonly costMs: number;
}

/** A difference that this many suspicions have failed to confirm is given up. */
const failuresMax = 3;

export class Suspicions {
  /** The keys of the differences that are confirmed. */
  readonly reported = new Set<string>();
  /** Oldest first. */
  #all: Suspicion[] = [];
  /** By key, how often a confirmation has failed. */
  readonly #failures = new Map<string, number>();
  readonly #suspectedQueues = new Set<TrialQueue>();
  readonly #onFinding: ExploreContext['onFinding'];

  constructor(onFinding: ExploreContext['onFinding']) {
    this.#onFinding = onFinding;
  }

  /** The keys of the differences that are confirmed, or that wait for it. */
  get known(): ReadonlySet<string> {
    const suspected = this.pending.flatMap(({ differences }) => differences);
    return this.reported.union(new Set(suspected.map(({ key }) => key)));
  }

  /**
   * The suspicions to confirm next: the first of each difference. Later ones stand by, in case that
   * does not repeat.
   */
  get pending(): Suspicion[] {
    const covered = new Set<string>();
    return this.#all.filter(({ differences }) => {
      const open = differences.filter((each) => this.isOpen(each) && !covered.has(each.key));
      for (const { key } of open) covered.add(key);
      return open.length > 0;
    });
  }

  /** Whether the difference is neither confirmed nor given up. */
  isOpen({ key }: TrialDifference): boolean {
    return !this.reported.has(key) && (this.#failures.get(key) ?? 0) < failuresMax;
  }

  /** Whether a trial of this queue has ever raised a suspicion. */
  concerns(queue: TrialQueue): boolean {
    return this.#suspectedQueues.has(queue);
  }

  add(suspicion: Suspicion): void {
    if (suspicion.differences.length > 0) this.#suspectedQueues.add(suspicion.queue);
    const differences = suspicion.differences.filter((each) => this.isOpen(each));
    if (differences.length > 0) this.#all.push({ ...suspicion, differences });
  }

  /** Removes a suspicion after the attempt to confirm it, whatever the result. */
  close(suspicion: Suspicion): void {
    this.#all = this.#all.filter((each) => each !== suspicion);
    for (const { key } of suspicion.differences.filter((each) => this.isOpen(each)))
      this.#failures.set(key, (this.#failures.get(key) ?? 0) + 1);
  }

  /** Takes the confirmed differences of one trial, and announces the worst new one. */
  report(differences: readonly TrialDifference[]): void {
    const worst = differences.find(({ key }) => !this.reported.has(key));
    if (worst !== undefined)
      this.#onFinding(worst.grade === 'violation' ? 'violation' : 'warning', worst.summary);
    for (const { key } of differences) this.reported.add(key);
  }
}
