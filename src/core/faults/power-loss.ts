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
}
