/** A file to which a node writes its assertions. Lost content is reported as a damaged line. */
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

const pieceBytes = 2 ** 16;
/** A longer line has large details, and is read in pieces up to this size. */
const lineBytesMax = 2 ** 26;
/** A process that overwrites the file starts at its beginning, so only that part is compared. */
const headBytesMax = 2 ** 20;
/** The file's first byte, which survives only if all writers append. JSON allows it. */
const marker = Buffer.from(' ');
const overwritten = 'the file was overwritten';

export class OutputFile {
  readonly #file: number;
  readonly #onLine: (line: string) => void;
  #offset = 0;
  #head = Buffer.alloc(0);
  #pending: Buffer[] = [];
  #pendingBytes = 0;

  /**
   * Creates it writable by any user. It is read through this descriptor only, because
   * the node could put a link in its place.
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

  /** Reports the complete lines that are new. */
  read(): void {
    const { size, nlink } = fstatSync(this.#file);
    // What is written to a new file of that name is not seen, and must not pass.
    if (nlink === 0) this.#onLine('the file was removed');
    if (size < this.#offset || (this.wasTruncated() && !this.#startsWith(this.#head))) {
      this.#onLine(overwritten);
      [this.#offset, this.#pending, this.#head] = [0, [], Buffer.alloc(0)];
      this.#pendingBytes = 0;
    }
    if (size <= marker.length) return;
    while (this.#offset < size) {
      const piece = Buffer.allocUnsafe(Math.min(pieceBytes, size - this.#offset));
      const length = readSync(this.#file, piece, 0, piece.length, this.#offset);
      if (length === 0) return;
      this.#offset += length;
      const bytes = piece.subarray(0, length);
      if (this.#head.length < headBytesMax) this.#head = Buffer.concat([this.#head, bytes]);
      // A process that writes on after another one has truncated the file leaves a hole.
      if (bytes.includes(0)) this.#onLine(overwritten);
      this.#split(bytes);
    }
  }

  #split(piece: Buffer): void {
    let start = 0;
    for (let end; (end = piece.indexOf('\n', start)) >= 0; start = end + 1) {
      const line = Buffer.concat([...this.#pending, piece.subarray(start, end)]);
      this.#pending = [];
      this.#pendingBytes = 0;
      this.#onLine(line.toString('utf8').replaceAll('\0', '').trimStart());
    }
    if (start === piece.length || this.#pendingBytes >= lineBytesMax) return;
    this.#pending.push(piece.subarray(start));
    this.#pendingBytes += piece.length - start;
  }

  /**
   * Returns whether anything was written. A node that was killed in the middle of a line has left a
   * part of it, which matters only if it may have been a violation.
   */
  close(): boolean {
    this.read();
    const rest = Buffer.concat(this.#pending).toString('utf8');
    if (rest.includes('antithesis_assert') && !/"condition": ?true/.test(rest)) this.#onLine(rest);
    closeSync(this.#file);
    return this.#offset > 0;
  }
}
