/** What the inspections of a sweep may ask about the queues of a service. */

export interface JobQueues {
  /**
   * Called when effects are overdue. `queued`: their jobs are stored, while later jobs get done.
   * `stalled`: a queue may still deliver them soon. Undefined if nothing suggests a queue.
   */
  diagnose(missingIds: readonly number[]): Promise<'queued' | 'stalled' | undefined>;
  /** What makes queued jobs due, the mildest first. None if dsp cannot advance the clocks. */
  remedies(): readonly QueueRemedy[];
  /** Records what was done, and whether the jobs have then run. */
  afterRemedies(applied: readonly QueueRemedy[], haveRun: boolean): Promise<void>;
}

export interface QueueRemedy {
  /** Completes "dsp …". */
  readonly description: string;
  apply(): Promise<void>;
}
