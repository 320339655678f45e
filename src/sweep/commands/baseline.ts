/** What the commands of one timeline do without a fault. */
import type { Progress } from './progress.ts';

export interface Baseline {
  readonly progress: Progress;
  readonly longestRunSeconds: number;
  /** From the start of a command to the first reply that it gets. */
  readonly startSeconds: number;
  readonly hasAssertions: boolean;
  /** By name, how often each command has passed in periods without any failure. */
  readonly passes: Map<string, number>;
}
