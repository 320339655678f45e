/**
 * The shrinker's main loop. It applies the passes to a failing plan in rounds, until a whole round
 * finds nothing smaller or the signal aborts.
 *
 * It does not run anything itself: a callback decides whether a candidate still fails. Every plan
 * that it returns has failed.
 */
import { hash } from 'node:crypto';
import { fewerNodes } from './fewer-nodes.ts';
import {
  endSooner,
  fewerFaults,
  fewerKeys,
  fewerOperations,
  fewerThreads,
  noCalm,
} from './leave-out.ts';
import type { TryCandidate, ShrinkPass } from './pass.ts';
import { compactThreads, tidyUp } from './renumber.ts';
import { rounderTimes, shorterGaps } from './sooner.ts';
import type { ScheduledPlan } from './scheduled-plan.ts';

/**
 * The passes with the greatest effect come first: a short run with few operations makes all later
 * passes fast.
 */
export const shrinkPasses = (nodesMin: number): readonly ShrinkPass[] => [
  noCalm,
  endSooner,
  fewerKeys,
  fewerThreads,
  fewerFaults,
  fewerOperations,
  fewerNodes(nodesMin),
  compactThreads,
  shorterGaps,
  rounderTimes,
  tidyUp,
];

export interface ShrinkOptions {
  readonly nodesMin: number;
  /**
   * True if the load was already cut off just after the failure, so the first round skips
   * `endSooner`.
   */
  readonly isCut?: boolean;
  /**
   * Runs a candidate as often as necessary to decide. A candidate that is much smaller than the
   * smallest so far gets more runs.
   */
  readonly stillFails: (
    candidate: ScheduledPlan,
    smallest: ScheduledPlan,
  ) => ReturnType<TryCandidate>;
  /** Aborts to try no more candidates. */
  readonly signal: AbortSignal;
  readonly onProgress: (progress: ShrinkProgress) => void;
}

export interface ShrinkProgress {
  readonly smallest: ScheduledPlan;
  readonly pass: string;
  readonly candidates: number;
}

export interface Shrunk extends Omit<ShrinkProgress, 'pass'> {
  /** True if the result is smaller than the original plan. */
  readonly isSmaller: boolean;
  /** True if the search ran to completion: no pass finds a smaller plan. */
  readonly isSmallest: boolean;
}

/** `start` must be known to fail. */
export async function shrinkPlan(start: ScheduledPlan, options: ShrinkOptions): Promise<Shrunk> {
  const { signal } = options;
  const search = new Search(start, options);
  try {
    await search.toTheEnd();
  } catch (thrown) {
    if (!signal.aborted) throw thrown;
  }
  const { smallest, candidates } = search;
  return { smallest, candidates, isSmaller: smallest !== start, isSmallest: !signal.aborted };
}

class Search {
  readonly #options: ShrinkOptions;
  /** The hashes of the plans that have already been run. */
  readonly #tried = new Set<string>();
  smallest: ScheduledPlan;
  candidates = 0;

  constructor(start: ScheduledPlan, options: ShrinkOptions) {
    this.#options = options;
    this.#tried.add(planHash(start));
    this.smallest = start;
  }

  /** Throws the signal's reason if it aborts first. */
  async toTheEnd(): Promise<void> {
    let before: ScheduledPlan;
    let skipped = this.#options.isCut === true ? endSooner : undefined;
    do {
      before = this.smallest;
      for (const pass of shrinkPasses(this.#options.nodesMin)) {
        if (pass === skipped) continue;
        this.#reportProgress(pass);
        await pass.run(this.smallest, (candidate) => this.#attempt(pass, candidate));
      }
      skipped = undefined;
    } while (this.smallest !== before);
  }

  async #attempt(pass: ShrinkPass, candidate: ScheduledPlan): Promise<ScheduledPlan | undefined> {
    const { signal, stillFails } = this.#options;
    signal.throwIfAborted();
    const name = planHash(candidate);
    if (this.#tried.has(name)) return undefined;
    this.#tried.add(name);
    this.candidates += 1;
    const accepted = await stillFails(candidate, this.smallest);
    this.smallest = accepted ?? this.smallest;
    this.#reportProgress(pass);
    return accepted;
  }

  #reportProgress({ name }: ShrinkPass): void {
    const { smallest, candidates } = this;
    this.#options.onProgress({ smallest, pass: name, candidates });
  }
}

const planHash = (plan: ScheduledPlan): string => hash('sha1', JSON.stringify(plan));
