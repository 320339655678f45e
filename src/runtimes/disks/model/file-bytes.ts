/** The storage for the current content of a simulated file. The default keeps it in memory. */

/** The smallest unit that disks write as a whole. */
export const sectorBytes = 512;

export const pageBytes = 4096;

/** Includes `start` and excludes `end`. */
export type ByteRange = readonly [start: number, end: number];

export interface FileBytes {
  readonly length: number;
  /** At most `length` bytes from `position`, valid until the next change. */
  read(position: number, length: number): Uint8Array;
  /** Overwrites or appends bytes. `position` must not be past the end. */
  write(position: number, bytes: Uint8Array): void;
  /** Truncates the file, or extends it with zeros. */
  resize(length: number): void;
  /** The parts of this range that may hold other bytes than zeros, in ascending order. */
  dataRanges(start: number, end: number): ByteRange[];
}

export class BytesInMemory implements FileBytes {
  #bytes: Buffer = Buffer.alloc(256);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  read(position: number, length: number): Uint8Array {
    return this.#bytes.subarray(
      Math.min(position, this.#length),
      Math.min(position + length, this.#length),
    );
  }

  write(position: number, bytes: Uint8Array): void {
    this.#reserve(position + bytes.length);
    this.#bytes.set(bytes, position);
    this.#length = Math.max(this.#length, position + bytes.length);
  }

  resize(length: number): void {
    this.#reserve(length);
    if (length > this.#length) this.#bytes.fill(0, this.#length, length);
    this.#length = length;
  }

  dataRanges(start: number, end: number): ByteRange[] {
    const last = Math.min(end, this.#length);
    return start < last ? [[start, last]] : [];
  }

  #reserve(length: number): void {
    if (length <= this.#bytes.length) return;
    const larger = Buffer.alloc(Math.max(length, this.#bytes.length * 2));
    this.#bytes.copy(larger, 0, 0, this.#length);
    this.#bytes = larger;
  }
}
