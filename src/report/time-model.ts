/** Moments and periods on a report's time axis. */

export interface TimeRange {
  readonly startUs: number;
  readonly endUs: number;
}

/** One trace event of a node, or a mark of the run about one. */
export interface Mark {
  readonly timeUs: number;
  readonly node: string;
  readonly event: string;
  readonly description: string;
  /** The node took or lost a role: a diamond, which the legend explains by `description`. */
  readonly role?: { readonly change: 'taken' | 'lost'; readonly description: string };
}
