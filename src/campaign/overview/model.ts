/** What `index.html` and `dsp list runs` know of a results folder. */
import type { VerdictFile } from '../../store/verdict-file.ts';

/** Raise it when a folder is listed differently, so that no page's cached data is used. */
export const overviewVersion = 2;

/** Both lists have the oldest first. */
export interface Overview {
  readonly runs: readonly ListedRun[];
  readonly campaigns: readonly ListedCampaign[];
}

export interface Listed {
  /** Relative to the results folder. */
  readonly folder: string;
  /** Changes when the folder must be read again. */
  readonly stamp: string;
  /** UTC, from the folder's name; empty if that was changed. */
  readonly started: string;
  readonly verdict: VerdictFile['verdict'] | 'unfinished' | 'unreadable';
  readonly summary: string;
  readonly seed: string;
}

export interface ListedRun extends Listed {
  readonly system: string;
  readonly workload: string;
  readonly nemeses: readonly string[];
  readonly fingerprints: readonly string[];
  readonly hasReport: boolean;
  /** Settings and counts by name, for comparing two runs. */
  readonly facts: Readonly<Record<string, string | number>>;
}

export interface ListedCampaign extends Listed {
  readonly cells: readonly MatrixCell[];
  /** A line for each kind of failure. */
  readonly groups: readonly string[];
}

export interface MatrixCell extends Readonly<Record<VerdictFile['verdict'], number>> {
  readonly planned: number;
  readonly runs: number;
  readonly confidence?: string;
  /** System and workload. */
  readonly row: string;
  /** Nemeses. */
  readonly column: string;
}
