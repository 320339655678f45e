/** What crashes and faults of disks did before a violation, and where those disks are kept. */

export interface DiskEvidence {
  /**
   * `between`: the faults came after the missing data was last known to exist, and before the
   * operation that missed it. `before`: the history shows only that this fault was the last one.
   */
  readonly relation: 'between' | 'before';
  /** How many faults have that relation. */
  readonly candidates: number;
  /** The likeliest few of them, the likeliest first. */
  readonly faults: readonly DiskFault[];
}

export interface DiskFault {
  /** The index of its `start` in the history, and the times of that operation. */
  readonly entry: number;
  readonly fromNs: number;
  readonly toNs: number;
  /** For a fault under which its nodes run on, such as a failed call. */
  readonly healedNs?: number;
  /** `power-loss`, `kill`, `disk-loss` for a kill that empties the disk, or another nemesis. */
  readonly fault: string;
  readonly step?: string;
  /** The name of its point or call, and the same in words. */
  readonly at?: string;
  readonly point?: string;
  /** Not a candidate: the fault at a point that the likeliest one followed in its step. */
  readonly isEarlier?: true;
  /** It hit while the nodes were starting after the fault before it. */
  readonly isInRecovery?: true;
  readonly nodes: readonly AffectedDisk[];
}

export interface AffectedDisk {
  readonly node: string;
  /** Whether the node was down at `toNs`. */
  readonly isDown: boolean;
  readonly state?: string;
  /** The file systems that can leave this state: `ext4`, `xfs`, `both`, or only `posix`. */
  readonly model?: string;
  readonly changes?: readonly ChangedRange[];
  /** How many further changes the history does not list. */
  readonly changesLeftOut?: number;
  /** In words, for a fault other than a power loss. */
  readonly effect?: string;
  readonly kept?: KeptDisk;
}

export interface ChangedRange {
  readonly file: string;
  /** What happened to it, such as `cut`, `zeroed` or `name-lost`. */
  readonly kind: string;
  /** In bytes, without `end`. Absent for a change of a name. */
  readonly start?: number;
  readonly end?: number;
  /** How long before the power loss the node had made the change that was lost. */
  readonly ageMs?: number;
}

/**
 * `folder` is relative to the run's. `leftOut` are the files that may hold a secret. With
 * `hasScript`, the file `FOLDER.sh` starts the server on it. `outwardLinks` may lead out of the
 * folder, so only that script creates them.
 */
export type KeptDisk =
  | {
      readonly folder: string;
      readonly leftOut?: readonly string[];
      readonly outwardLinks?: readonly string[];
      readonly hasScript?: boolean;
    }
  | { readonly why: string };

/** One fault in words. */
export interface DiskSection {
  readonly heading: string;
  /** With the cells of `changeColumns`. */
  readonly rows: readonly (readonly string[])[];
  readonly notes: readonly string[];
}

export const changeColumns = ['node', 'file', 'bytes', 'change', 'age'];
