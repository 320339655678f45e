/** How the steps of sweeps are described. */

export interface StepDescription {
  /**
   * One id for each kind of step that it describes. A part in capitals stands for a name from the
   * user's system, and `what` may refer to it. A part in small letters is one of several targets.
   */
  readonly ids: readonly string[];
  readonly what: string;
  /** A bug that it finds. */
  readonly finds?: string;
  /** What dsp must observe, besides an accepted write, for the step to count. */
  readonly condition?: string;
  /** The declared patterns that bring it. */
  readonly patterns?: readonly string[];
  /** Replaces the page of its table. */
  readonly page?: string;
}

/** The steps of one table in the reference. */
export interface StepTable {
  readonly page: string;
  readonly steps: readonly StepDescription[];
}

/** `kill` of `kill:db:leader`: the name of the step's definition. */
export const kindOfStep = (id: string): string => id.split(':', 1)[0]!;
