/** What `dsp sweep --budget-seconds` has done after its first round (ADR 54). */

export interface SearchResult {
  readonly budgetSeconds: number;
  /** The short runs with drawn settings, those that examine a finding included. */
  readonly runs: number;
  /** Those of them that have tested nothing. */
  readonly untested: number;
  readonly pairs: PairCoverage;
  /** This night and the earlier ones that its file records. */
  readonly nights: number;
  /** Present if it sums up several shards. Their pairs overlap, so those are the best shard's. */
  readonly shards?: number;
  readonly findings: readonly SearchFinding[];
  /** Refused settings, overload and the like, each once. None of them is a finding. */
  readonly problems: readonly string[];
}

/** A pair is two draws in one run, such as a setting and a fault. */
export interface PairCoverage {
  readonly all: number;
  readonly tonight: number;
  /** On any night, this one included. */
  readonly ever: number;
}

export interface SearchFinding {
  readonly type: string;
  readonly title?: string;
  readonly summary: string;
  /** The kinds of failure that came up together, in one step. */
  readonly fingerprints: readonly string[];
  /** In how many runs it showed, without those that examined it. */
  readonly runs: number;
  /** The draws of `command`, in words. */
  readonly needs: readonly string[];
  /** Each of them was left out in turn, and the failure did not recur. */
  readonly isReduced: boolean;
  /** Absent if it would show a secret. */
  readonly command?: string;
  /** Of further runs of `command`. Absent if it is known, or no time was left. */
  readonly rate?: { readonly failures: number; readonly runs: number };
}
