/**
 * Tracks which parts of a file have space on the disk. As on ext4, a block is a hole, reserved by
 * `fallocate`, or written. Positions are in bytes.
 */
import { BlockSet, type BlockRange } from '../model/block-set.ts';

export const blockBytes = 4096;

export class FileSpace {
  readonly #allocated = new BlockSet();
  /** A subset of the allocated blocks. */
  readonly #written = new BlockSet();
  /** How far `fallocate` has reserved space, which may be after the file's end. */
  #reservedEnd = 0;
  /** The lowest position freed since the last sync. A power failure may undo the freeing. */
  #freedFrom = Infinity;

  /** The first `size` bytes are written. */
  constructor(size: number) {
    this.write(0, size);
  }

  /**
   * Whether a write to a file of this size needs no new space. The rest of the last block does not
   * count: no program can rely on it, and a log of short records would hardly notice a full disk.
   */
  fits(start: number, end: number, size: number): boolean {
    return end <= Math.max(size, this.#reservedEnd) && this.isAllocated(start, end);
  }

  isAllocated(start: number, end: number): boolean {
    return this.#allocated.covers(touched(start, end));
  }

  isWritten(start: number, end: number): boolean {
    return this.#written.covers(touched(start, end));
  }

  write(start: number, end: number): void {
    this.#allocated.add(touched(start, end));
    this.#written.add(touched(start, end));
  }

  reserve(start: number, end: number): void {
    this.#allocated.add(touched(start, end));
    this.#reservedEnd = Math.max(this.#reservedEnd, end);
  }

  /** The blocks keep their space, and are as if they had never been written. */
  zero(start: number, end: number): void {
    this.#written.delete(enclosed(start, end));
  }

  punchHole(start: number, end: number): void {
    this.zero(start, end);
    this.#allocated.delete(enclosed(start, end));
    this.#freedFrom = Math.min(this.#freedFrom, start);
  }

  /** Also frees what was reserved after the end. */
  truncate(size: number): void {
    this.punchHole(size, Infinity);
    this.#reservedEnd = Math.min(this.#reservedEnd, size);
  }

  sync(): void {
    this.#freedFrom = Infinity;
  }

  /** `size` is the length after the power failure. Data that may have come back gets its space. */
  losePower(size: number): void {
    this.zero(size, Infinity);
    this.#allocated.delete(enclosed(Math.max(size, this.#reservedEnd), Infinity));
    this.write(this.#freedFrom, size);
    this.sync();
  }
}

/** The blocks that the byte range overlaps. */
const touched = (start: number, end: number): BlockRange =>
  start < end ? [Math.floor(start / blockBytes), Math.ceil(end / blockBytes)] : [0, 0];

/** The blocks that lie entirely within the byte range. */
const enclosed = (start: number, end: number): BlockRange => [
  Math.ceil(start / blockBytes),
  Math.floor(end / blockBytes),
];
