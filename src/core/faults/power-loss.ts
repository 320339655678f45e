/** What a power failure did to one disk. */

export interface PowerLoss {
  /**
   * Counts appended bytes that are gone, overwrites that were undone, and the bytes of lost files.
   */
  readonly bytesLost: number;
  /** Names that no longer exist, without their folders; absent if there are none. */
  readonly filesLost?: readonly string[];
  /** Names of removed or replaced files that are back; absent if there are none. */
  readonly filesRestored?: readonly string[];
  /** Present if the disk could not notice `sync` and `syncfs`, and lost data in spite of them. */
  readonly missesSyncfs?: true;
  /** Present if a large write-back of mapped pages counted as a `syncfs`, so less may be lost. */
  readonly assumesSyncfs?: true;
  /** Present if a `sync` or `syncfs` by any program had made all data durable. */
  readonly sawSyncfs?: true;
  /** The crash state that was made. Older runs may have none of the fields from here. */
  readonly state?: string;
  readonly model?: LossModel;
  /** At most 100, among them one of each changed file if that is possible. */
  readonly changes?: readonly DiskChange[];
  /** How many more changes there were; absent if none. */
  readonly changesLeftOut?: number;
  /** The age of the oldest lost change, listed or not; absent if nothing was lost. */
  readonly ageMsMax?: number;
}

/** Where a loss can happen: on ext4 and XFS, on one of them, or only by the rules of POSIX. */
export type LossModel = 'both' | 'ext4' | 'xfs' | 'posix';

/** `cut`: the file ends at the range's start. `reverted`: the range has older content. */
export type RangeChangeKind =
  | 'cut'
  | 'zeroed'
  | 'reverted'
  | 'truncation-undone'
  | 'extension-undone';

export type DiskChange = {
  /** The path in the data folder. In the simulator, it is relative to the root. */
  readonly file: string;
  /** How long before the power failure the lost change was made. */
  readonly ageMs: number;
} & (
  | { readonly kind: 'name-lost' | 'name-restored' }
  | { readonly kind: RangeChangeKind; readonly start: number; readonly end: number }
);
