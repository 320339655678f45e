/** How the caller of an exploration follows it while it runs. */

export interface ExploreProgress {
  /** The subject or action that is running now. */
  readonly subject: string;
  /** What happens apart from trials, such as `replaying request 120 of 997`. */
  readonly activity?: string;
  /** The numbers of trials, over all subjects. */
  readonly tried: number;
  readonly planned: number;
  /** An estimate from the rate of the trials so far, once there is one. */
  readonly secondsLeft?: number;
}

export interface ExplorationWatch {
  readonly onProgress: (progress: ExploreProgress) => void;
  /** Called once for each confirmed finding. */
  readonly onFinding: (grade: 'violation' | 'warning', summary: string) => void;
}
