/** Moments and periods on a report's time axis. */

export interface TimeRange {
  readonly startUs: number;
  readonly endUs: number;
}

/** A point event on a node: a trace event, or a history entry about the node such as its exit. */
export interface Mark {
  readonly timeUs: number;
  readonly node: string;
  readonly event: string;
  readonly description: string;
  /**
   * Set if the node took or lost a role. It is drawn as a diamond, with `description` in the
   * legend.
   */
  readonly role?: { readonly change: 'taken' | 'lost'; readonly description: string };
  /** Set if dsp observed it from outside. It then happened at `timeUs` or earlier. */
  readonly seen?: MarkSource;
}

export interface MarkSource {
  /** `status`, `stderr line 12`. */
  readonly source: string;
  /** Which start of the node it belongs to, from 1. */
  readonly start: number;
  /** The line that the node logged. */
  readonly text?: string;
}
