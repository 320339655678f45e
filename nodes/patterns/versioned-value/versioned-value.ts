/**
 * Versioned Value: a write adds a version with its timestamp, and replaces none. So a client can
 * read a past state, and gets the same result every time.
 *
 * A read at some time returns the newest version that is not later. The low-water mark (`mark`) is
 * the earliest time that may still be read. One of the versions before it is still needed:
 *   x has versions of the times 3 and 8; no client reads before 5 any more, and "what is older than
 *     5" is discarded;
 *   a read at 5 finds nothing, though x had the version of time 3 until 8.
 */

export interface TimedVersion<Value> {
  /** The key has this value from this time until the time of the next version. */
  readonly time: number;
  readonly value: Value;
}

/** The versions of one key, oldest first. */
export type TimedVersions<Value> = readonly TimedVersion<Value>[];

export interface Versioning {
  /**
   * Adds a version that is later than all others, and discards those that no read at `mark` or
   * later needs.
   */
  add<Value>(
    versions: TimedVersions<Value>,
    version: TimedVersion<Value>,
    mark: number,
  ): TimedVersions<Value>;
  /** The newest version that is not later than `time`; undefined if there is none. */
  at<Value>(versions: TimedVersions<Value>, time: number): TimedVersion<Value> | undefined;
}

export const versioning: Versioning = {
  add(versions, version, mark) {
    const all = [...versions, version];
    const oldestNeeded = all.findLastIndex(({ time }) => time <= mark);
    return all.slice(Math.max(0, oldestNeeded));
  },
  at: (versions, time) => versions.findLast((version) => version.time <= time),
};
