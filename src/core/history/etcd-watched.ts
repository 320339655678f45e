/** What the reader of etcd's reports adds to a failed request, for the model `etcd`. */

export interface Watched {
  /** The revisions that some watch has shown, as ranges from the first to the last. */
  readonly revisions: readonly (readonly [first: number, last: number])[];
  /** Those of them with a change that this request makes. */
  readonly fitting: readonly number[];
}

/** Its field in the request. */
export const watchedField = 'watched';
