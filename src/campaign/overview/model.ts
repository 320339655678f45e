/** The data behind `index.html` and `dsp list runs`: the runs and campaigns of a results folder. */
import type { VerdictFile } from '../../store/verdict-file.ts';

/**
 * Increase this whenever entries are computed differently, to invalidate the data cached in pages.
 */
export const overviewVersion = 3;

/** Both lists are sorted oldest first. */
export interface Overview {
  readonly runs: readonly ListedRun[];
  readonly campaigns: readonly ListedCampaign[];
}

export interface OverviewEntry {
  /** Relative to the results folder. */
  readonly folder: string;
  /** The sizes and modification times of the folder's files, for detecting changes. */
  readonly stamp: string;
  /** The start time in UTC, from the folder's name; empty if the folder was renamed. */
  readonly started: string;
  readonly verdict: VerdictFile['verdict'] | 'unfinished' | 'unreadable';
  readonly summary: string;
  readonly seed: string;
}

export interface ListedRun extends OverviewEntry {
  readonly system: string;
  readonly workload: string;
  readonly nemeses: readonly string[];
  readonly fingerprints: readonly string[];
  readonly hasReport: boolean;
  /** Settings and counts by name, for comparing two runs. */
  readonly facts: Readonly<Record<string, string | number>>;
}

export interface ListedCampaign extends OverviewEntry {
  /** The version that started it. Absent if the campaign is unreadable. */
  readonly dsp?: string;
  readonly cells: readonly MatrixCell[];
  /** A line for each kind of failure. */
  readonly groups: readonly string[];
}

export interface MatrixCell extends Readonly<Record<VerdictFile['verdict'], number>> {
  readonly planned: number;
  readonly runs: number;
  readonly confidence?: string;
  /** The row's label: system and workload. */
  readonly row: string;
  /** The column's label: the nemeses. */
  readonly column: string;
}
