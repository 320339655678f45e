/** The options and the result of a run from the user's own test suite. */
import type { SettingsInput } from '../../config/schema.ts';
import type { BriefVerdict } from '../workers/task.ts';

/** The settings of a `dsp.config.ts`, which overrule those of the file. */
export interface RunTestOptions extends SettingsInput {
  /** The configuration file [the one in the working folder, if any]. */
  readonly config?: string;
  /**
   * Ends the run early; it is still healed and judged. Vitest and node:test pass a signal to each
   * test.
   */
  readonly signal?: AbortSignal;
}

/** The result of `runTest` and `runScenario`. */
export interface TestRun extends Omit<BriefVerdict, 'verdict' | 'error' | 'errorCode'> {
  readonly verdict: 'valid' | 'invalid' | 'unknown';
  /** The run's folder, with its history, logs and `report.html`. */
  readonly folder: string;
}

/** The settings of `runScenario`. */
export interface RunScenarioOptions extends Omit<
  RunTestOptions,
  'nemesis' | 'repeat' | 'untilFail'
> {
  /** How many runs must pass, each on a fresh cluster and with another seed [1]. */
  readonly runs?: number;
  /** Selects the violations that end the runs [all]. A run with only others counts as passed. */
  readonly stopsAt?: (finding: TestRun['findings'][number]) => boolean;
}
