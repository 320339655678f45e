/**
 * What watches have observed about a failed etcd request. The reader of etcd's robustness reports
 * adds this to the request, and the `etcd` model uses it to decide whether it took effect.
 */

export interface Watched {
  /** The revisions that some watch has shown, as ranges from the first to the last. */
  readonly revisions: readonly (readonly [first: number, last: number])[];
  /** The revisions among them that contain a change which this request makes. */
  readonly fitting: readonly number[];
}

/** The field of the request that holds a `Watched`. */
export const watchedField = 'watched';
