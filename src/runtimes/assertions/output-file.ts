/**
 * Tails a file to which a node writes its assertions. If content is lost, the reader emits a line
 * that is not JSON, which the collector counts as damaged.
 */
import {
  closeSync,
  constants,
  fchmodSync,
  fstatSync,
  openSync,
  readSync,
  rmSync,
  writeSync,
} from 'node:fs';

const chunkBytes = 2 ** 16;
/** Lines with large details span several chunks, and are cut off at this size. */
const lineBytesMax = 2 ** 26;
/** An overwrite starts at the beginning of the file, so only the head is compared to detect it. */
const headBytesMax = 2 ** 20;
/** The file's first byte, which survives only if all writers append. JSON ignores the space. */
const marker = Buffer.from(' ');
const overwritten = 'the file was overwritten';

export class OutputFile {
  readonly #file: number;
  readonly #onLine: (line: string) => void;
  /** How many bytes of the file have been read. */
  #offset = 0;
  /** A copy of the first bytes that were read. */
  #head = Buffer.alloc(0);
  /** The chunks of a line whose end has not been read yet. */
  #pending: Buffer[] = [];
  #pendingBytes = 0;

  /**
   * Creates the file, writable by any user. It is only read through this descriptor, because the
   * node could replace the path with a link.
   */
  constructor(path: string, onLine: (line: string) => void) {
    rmSync(path, { force: true });
    this.#file = openSync(path, constants.O_RDWR | constants.O_CREAT | constants.O_EXCL);
    writeSync(this.#file, marker);
    fchmodSync(this.#file, 0o666);
    this.#onLine = onLine;
  }

  wasTruncated(): boolean {
    return !this.#startsWith(marker);
  }

  #startsWith(bytes: Buffer): boolean {
    const found = Buffer.allocUnsafe(bytes.length);
    return readSync(this.#file, found, 0, found.length, 0) === found.length && found.equals(bytes);
  }

  /** Passes all new complete lines to `onLine`. */
  read(): void {
    const { size, nlink } = fstatSync(this.#file);
    // Writes to a new file at the same path would go unseen, so a removal counts as damage.
    if (nlink === 0) this.#onLine('the file was removed');
    // The file was overwritten if it has shrunk, or has lost both its marker and the bytes that
    // were read. Reading then starts over.
    if (size < this.#offset || (this.wasTruncated() && !this.#startsWith(this.#head))) {
      this.#onLine(overwritten);
      this.#offset = 0;
      this.#pending = [];
      this.#head = Buffer.alloc(0);
      this.#pendingBytes = 0;
    }
    if (size <= marker.length) return;
    while (this.#offset < size) {
      const chunk = Buffer.allocUnsafe(Math.min(chunkBytes, size - this.#offset));
      const length = readSync(this.#file, chunk, 0, chunk.length, this.#offset);
      if (length === 0) return;
      this.#offset += length;
      const bytes = chunk.subarray(0, length);
      if (this.#head.length < headBytesMax) this.#head = Buffer.concat([this.#head, bytes]);
      // A process that writes on after another one has truncated the file leaves a hole.
      if (bytes.includes(0)) this.#onLine(overwritten);
      this.#split(bytes);
    }
  }

  /** Emits the lines that end in this chunk, and keeps the remainder in `#pending`. */
  #split(chunk: Buffer): void {
    let start = 0;
    for (let end; (end = chunk.indexOf('\n', start)) >= 0; start = end + 1) {
      const line = Buffer.concat([...this.#pending, chunk.subarray(start, end)]);
      this.#pending = [];
      this.#pendingBytes = 0;
      this.#onLine(line.toString('utf8').replaceAll('\0', '').trimStart());
    }
    if (start === chunk.length || this.#pendingBytes >= lineBytesMax) return;
    this.#pending.push(chunk.subarray(start));
    this.#pendingBytes += chunk.length - start;
  }

  /**
   * Reads the remaining lines, closes the file, and returns whether anything was written. A node
   * that was killed while writing leaves a partial line. That line is emitted, and so counts as
   * damage, only if it may have been a failed assertion.
   */
  close(): boolean {
    this.read();
    const partialLine = Buffer.concat(this.#pending).toString('utf8');
    if (partialLine.includes('antithesis_assert') && !/"condition": ?true/.test(partialLine))
      this.#onLine(partialLine);
    closeSync(this.#file);
    return this.#offset > 0;
  }
}
