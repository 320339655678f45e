/** The time limit of an exploration, which covers its whole run. */

/** The reason with which the run's signal aborts. It does not count as an interruption. */
export class TimeLimitReached extends Error {
  constructor(seconds: number) {
    super(`the time limit of ${seconds} s ran out`);
  }
}

/** Whether the signal has aborted for any cause other than the time limit. */
export const isInterruption = ({ aborted, reason }: AbortSignal): boolean =>
  aborted && !(reason instanceof TimeLimitReached);
