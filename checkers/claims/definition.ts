/**
 * The `Claim` interface: a property of what clients saw, checked on one independent object at a
 * time. `claim.ts` turns a claim into a checker.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Meter } from '../meter.ts';
import type { HistoryEnding } from './ending.ts';

export interface Claim {
  readonly name: string;
  readonly description: string;
  /**
   * The operation functions that the claim understands. A history with any other function is
   * rejected, because an unknown operation might explain any result.
   */
  readonly reads: readonly string[];
  /** Whether each key is a separate object, or the claim spans keys. */
  readonly objects: 'by-key' | 'together';
  /** Checks one object; its operations are in the order of their invocations. */
  judge(operations: readonly Operation[], meter: Meter, ending: HistoryEnding): ClaimJudgement;
  /** Returns the summary of a valid result: one sentence that says what was checked. */
  readonly held: (figures: Figures) => string;
  /**
   * For a claim that only the final reads decide: how many things were written and never read. A
   * store that has lost everything may be the very reason why those reads did not run.
   */
  readonly unread?: (figures: Figures) => [unread: number, all: number, noun: string];
  /** Notes on what a valid result could not rule out, from the figures of all objects. */
  readonly caveats?: (figures: Figures) => readonly Finding[];
  /**
   * The summary of many violations, by the type of their finding: `199 of 1,033 acknowledged
   * elements are lost`. An example is appended.
   */
  readonly violated?: Readonly<Record<string, (count: number, figures: Figures) => string>>;
}

/**
 * Counters by name. They are summed over objects, except those that end in `Max`: of these the
 * largest is kept.
 */
export type Figures = Readonly<Record<string, number>>;

export interface ClaimJudgement {
  readonly findings: readonly Finding[];
  readonly figures: Figures;
  /** Why nothing could be checked; absent if something was. */
  readonly vacuous?: string;
  /** An observation that may or may not be a violation: the verdict is then unknown. */
  readonly undecided?: string;
}
