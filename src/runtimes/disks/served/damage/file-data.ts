/** Chooses where to damage one file. */
import type { Random } from '../../../../core/random.ts';
import type { SimulatedFile } from '../../model/file.ts';
import { sectorBytes } from '../../model/file-bytes.ts';
import { type DataChunks, dataChunksOf } from './data-chunks.ts';

export class FileData {
  readonly #file: SimulatedFile;
  readonly #chunks: DataChunks;
  /** The position of the first byte other than zero in each sector that has one. */
  readonly #sectors: number[] = [];
  readonly #settledLength: number;

  constructor(file: SimulatedFile) {
    this.#file = file;
    this.#chunks = dataChunksOf(file);
    for (const [start, bytes] of this.#chunks)
      for (let offset = 0; offset < bytes.length; offset += sectorBytes) {
        const first = bytes.subarray(offset, offset + sectorBytes).findIndex((byte) => byte !== 0);
        if (first >= 0) this.#sectors.push(start + offset + first);
      }
    // A log in preallocated space never grows. Its recent writes are the overwritten sectors.
    const last = this.#sectors.at(-1) ?? 0;
    const logLength = file.isRecentlyOverwritten(last * 8) ? last : 0;
    this.#settledLength = Math.max(file.damageableLength, logLength);
  }

  get dataBytes(): number {
    return this.#sectors.length * sectorBytes;
  }

  get hasSettledData(): boolean {
    return this.#sectors.some((position) => this.#isSettled(position));
  }

  /** The position of a byte other than zero; undefined if there is none. */
  drawByte(random: Random, mustBeSettled: boolean): number | undefined {
    const isAllowed = (position: number): boolean => !mustBeSettled || this.#isSettled(position);
    const sectors = this.#sectors.filter(isAllowed);
    if (sectors.length === 0) return undefined;
    const first = random.pick(sectors);
    const bytes = this.#file.slice(first, sectorBytes - (first % sectorBytes));
    const positions = [...bytes].flatMap((byte, offset) => (byte === 0 ? [] : [first + offset]));
    return random.pick(positions.filter(isAllowed));
  }

  /**
   * The last byte of each copy of the string. A copy-on-write store reads only one of its copies,
   * so the result is empty unless all of them may be damaged.
   */
  endsOf(text: string, mustBeSettled: boolean): number[] {
    const ends: number[] = [];
    for (const [start, bytes] of this.#chunks)
      for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + text.length))
        ends.push(start + at + text.length - 1);
    return !mustBeSettled || ends.every((end) => this.#isSettled(end)) ? ends : [];
  }

  #isSettled(position: number): boolean {
    return position < this.#settledLength && !this.#file.isRecentlyOverwritten(position * 8);
  }
}
