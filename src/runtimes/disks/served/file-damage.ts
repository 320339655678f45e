/**
 * Damages the files of a served disk. Every sector with data is equally likely, so a large file is
 * hit more often than a lock file. Sectors of zeros are left out, because most of a preallocated
 * log is never read.
 */
import { matchesGlob } from 'node:path';
import { firstWhere } from '../../../core/data/sorted.ts';
import type { Random } from '../../../core/random.ts';
import type { DamageRequest } from '../../../core/seams/host-faults.ts';
import { printFlippedBit, printTruncation } from '../../../core/faults/damage-text.ts';
import type { FileTree } from '../model/file-tree.ts';
import type { SimulatedFile } from '../model/file.ts';
import { sectorBytes } from '../model/file-bytes.ts';

/** Enough to find 100 kB of data in two preallocated files of 64 MB. */
const attemptsMax = 20_000;

interface Truncation {
  readonly file: SimulatedFile;
  readonly length: number;
  readonly tail: Uint8Array;
  readonly description: string;
}

export class FileDamage {
  readonly #tree: FileTree;
  #truncations: Truncation[] = [];

  constructor(tree: FileTree) {
    this.#tree = tree;
  }

  /** The truncations that the server has not written over. */
  get truncations(): readonly string[] {
    return this.#truncations.filter(isUnchanged).map(({ description }) => description);
  }

  /** Returns a description of the damage, or undefined if no file has data that may be damaged. */
  inflict({ files, truncates }: DamageRequest, random: Random): string | undefined {
    const candidates = [...this.#tree.files()].filter(
      ([path]) => files === undefined || matchesGlob(path.slice(1), files),
    );
    const drawn = drawBit(candidates, random);
    if (drawn === undefined) return undefined;
    const { path, file, bit } = drawn;
    if (truncates !== true) {
      file.flipBit(bit);
      return printFlippedBit(bit, path);
    }
    const length = Math.floor(bit / 8);
    const tail = new Uint8Array(file.slice(length, file.size - length));
    file.truncate(length);
    file.sync();
    const description = printTruncation(path, length);
    this.#truncations.push({ file, length, tail, description });
    return description;
  }

  /** Undoes the truncations, the last one first. The disk flips its bits back itself. */
  repair(): void {
    for (const truncation of this.#truncations.toReversed()) {
      if (!isUnchanged(truncation)) continue;
      truncation.file.append(truncation.tail);
      truncation.file.sync();
    }
    this.#truncations = [];
  }
}

const isUnchanged = ({ file, length }: Truncation): boolean => file.size === length;

function drawBit(
  files: readonly (readonly [path: string, file: SimulatedFile])[],
  random: Random,
): { readonly path: string; readonly file: SimulatedFile; readonly bit: number } | undefined {
  // The files are laid end to end, and `ends` has the offset after each.
  let total = 0;
  const ends = files.map(([, file]) => (total += file.damageableLength));
  if (total === 0) return undefined;
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const offset = Math.floor(random.fraction() * total);
    const index = firstWhere(0, ends.length, (i) => ends[i]! > offset);
    const [path, file] = files[index]!;
    const position = offset - (ends[index - 1] ?? 0);
    const bit = position * 8 + random.integer(0, 7);
    const sector = file.slice(position - (position % sectorBytes), sectorBytes);
    // Damage in a recently overwritten sector could be mistaken for an unfinished write.
    if (sector.some((byte) => byte !== 0) && !file.isRecentlyOverwritten(bit))
      return { path, file, bit };
  }
  return undefined;
}
