/** The file to which one start of a node appends its assertions. */
import { closeSync, constants, fchmodSync, fstatSync, openSync, readSync, rmSync } from 'node:fs';

const pieceBytes = 2 ** 16;
/** A longer line has large details, and is read in pieces up to this size. */
const lineBytesMax = 2 ** 26;

export class OutputFile {
  readonly #file: number;
  readonly #onLine: (line: string) => void;
  #offset = 0;
  #pending: Buffer[] = [];

  /**
   * Creates it empty, and writable by any user. It is read through this descriptor only, because
   * the node could put a link in its place.
   */
  constructor(path: string, onLine: (line: string) => void) {
    rmSync(path, { force: true });
    this.#file = openSync(path, constants.O_RDONLY | constants.O_CREAT | constants.O_EXCL);
    fchmodSync(this.#file, 0o666);
    this.#onLine = onLine;
  }

  /** Reports the complete lines that are new. */
  read(): void {
    const { size, nlink } = fstatSync(this.#file);
    // What is written to a new file of that name is not seen, and must not pass.
    if (nlink === 0) this.#onLine('the file was removed');
    // Some SDKs empty the file, also when a second process of the node starts.
    if (size < this.#offset) [this.#offset, this.#pending] = [0, []];
    while (this.#offset < size) {
      const piece = Buffer.allocUnsafe(pieceBytes);
      const length = readSync(this.#file, piece, 0, pieceBytes, this.#offset);
      if (length === 0) return;
      this.#offset += length;
      this.#split(piece.subarray(0, length));
    }
  }

  #split(piece: Buffer): void {
    let start = 0;
    for (let end; (end = piece.indexOf('\n', start)) >= 0; start = end + 1) {
      const line = Buffer.concat([...this.#pending, piece.subarray(start, end)]);
      this.#pending = [];
      this.#onLine(line.toString('utf8').replaceAll('\0', ''));
    }
    if (start < piece.length && this.#pending.length * pieceBytes < lineBytesMax)
      this.#pending.push(piece.subarray(start));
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
