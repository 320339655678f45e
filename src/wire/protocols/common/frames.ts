/** Splits one direction of a connection into messages whose header gives their size. */
import { truncateAtWord } from './literals.ts';
import { Unreadable } from './reader.ts';

/**
 * Only this many bytes of a message are read. The rest is skipped, even if it has arrived in one
 * chunk.
 */
const keptBytesMax = 256 * 1024;

export interface Framing {
  readonly headerBytes: number;
  /** Reads a message's size, including the header, from its header. */
  sizeOf(bytes: Buffer, start: number): number;
}

/**
 * Takes chunks of any size, and calls `handle` for each complete message. `handle` gets a buffer,
 * the message's position in it and its full size, which may exceed what was kept. Offsets count
 * bytes from the start of the connection.
 */
export class Frames {
  /** The offset at which the last complete message ends. */
  offset = 0;
  /** The offset at which the last complete message begins. */
  start = 0;
  readonly #framing: Framing;
  readonly #handle: (bytes: Buffer, start: number, size: number) => void;
  /**
   * The start of a message that spans chunks. Until the size is known, it holds only the header.
   */
  #kept: Buffer | undefined;
  /** The full size of that message, once its header has arrived. */
  #size: number | undefined;
  /** How many bytes of that message have arrived. */
  #arrived = 0;

  constructor(framing: Framing, handle: (bytes: Buffer, start: number, size: number) => void) {
    this.#framing = framing;
    this.#handle = handle;
  }

  add(bytes: Buffer): void {
    for (let position = 0; position < bytes.length;) {
      const hasHeader = this.#arrived === 0 && position + this.#framing.headerBytes <= bytes.length;
      // An unknown size counts as infinite, which sends the bytes to `#addPart`.
      const size = hasHeader ? this.#framing.sizeOf(bytes, position) : Infinity;
      if (position + size > bytes.length) position += this.#addPart(bytes, position);
      else {
        this.start = this.offset;
        this.offset += size;
        this.#handle(bytes, position, size);
        position += size;
      }
    }
  }

  /** Adds bytes to a message that spans chunks, and returns how many it consumed. */
  #addPart(bytes: Buffer, position: number): number {
    const { headerBytes } = this.#framing;
    const taken = Math.min((this.#size ?? headerBytes) - this.#arrived, bytes.length - position);
    this.#kept ??= Buffer.alloc(headerBytes);
    if (this.#arrived < keptBytesMax)
      bytes.copy(this.#kept, this.#arrived, position, position + taken);
    this.#arrived += taken;
    // The header is complete: grow the buffer to the size of the part that will be kept.
    if (this.#arrived === headerBytes) {
      this.#size = this.#framing.sizeOf(this.#kept, 0);
      this.#kept = Buffer.concat([this.#kept], Math.min(this.#size, keptBytesMax));
    }
    if (this.#arrived === this.#size) {
      this.start = this.offset;
      this.offset += this.#size;
      this.#handle(this.#kept, 0, this.#size);
      this.#kept = undefined;
      this.#size = undefined;
      this.#arrived = 0;
    }
    return taken;
  }
}

/** A cursor over one message. It makes no slices, which would cost more than all the reading. */
export class FieldCursor {
  readonly bytes: Buffer;
  /** The position of the next field in `bytes`. */
  position: number;
  /** The end of the part of the message that was kept. */
  readonly end: number;
  /** Whether the message is longer than the part that was kept. */
  readonly isCut: boolean;

  constructor(bytes: Buffer, start: number, size: number) {
    this.bytes = bytes;
    this.position = start;
    this.end = start + Math.min(size, keptBytesMax);
    this.isCut = size > keptBytesMax;
  }

  /** Whether the next `length` bytes reach into the part of a long message that was skipped. */
  lacks(length: number): boolean {
    return this.isCut && this.position + length > this.end;
  }

  /** Moves past a field, and returns where it starts. */
  skip(length: number): number {
    if (length < 0 || (this.position + length > this.end && !this.isCut)) throw new Unreadable();
    return (this.position += length) - length;
  }

  byte(): number {
    return this.bytes[this.skip(1)]!;
  }

  /** Reads a string that ends with a zero byte. */
  string(): string {
    const { bytes, position } = this;
    const end = bytes[position] === 0 ? position : bytes.indexOf(0, position);
    if (this.isCut && (end === -1 || end >= this.end)) return this.rest();
    if (end === -1) throw new Unreadable();
    this.skip(end + 1 - position);
    return bytes.toString('utf8', position, end);
  }

  /**
   * Reads the remaining bytes as text. In a cut message the last word may be partial, so it is
   * dropped.
   */
  rest(): string {
    const text = this.bytes.toString('utf8', this.position, this.end);
    this.position = this.end;
    return this.isCut ? truncateAtWord(text, text.length - 1) : text;
  }
}
