/** The kinds of damage to one node's disk that a system can declare to survive. */

export const fileDamages = ['flipped-bit', 'truncated-file', 'removed-file'] as const;
export const survivableDamages = [...fileDamages, 'empty-disk'] as const;

export type FileDamageName = (typeof fileDamages)[number];
export type SurvivableDamage = (typeof survivableDamages)[number];

/** The files of one pattern on a disk. */
export interface FileKind {
  readonly pattern: string;
  /** An estimate that leaves out preallocated zeros. */
  readonly dataBytes: number;
  /** Some of its data is so old that damage there cannot pass for an unfinished write. */
  readonly hasSettledData: boolean;
}

/** Damage to one file of a kind. */
export interface KindDamage {
  readonly name: FileDamageName;
  readonly pattern: string;
  /** Old snapshots and segments may never be read again. */
  readonly prefersNewest: boolean;
  readonly needsSettledData: boolean;
  /** Keys that will be read. A bit flips in the first that a file contains, if there is one. */
  readonly keys: readonly string[];
}
