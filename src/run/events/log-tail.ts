/**
 * Follows a log file to which all starts of a node append, and passes on only whole lines.
 *
 * A kill can cut `became leader at term 12` after the `1`. The next start then continues the same
 * line of the file with its date: `became leader at term 12026-01-05 starting`. Neither term is
 * true, so `endStart` discards the unfinished line.
 */
import { closeSync, existsSync, fstatSync, openSync, readSync } from 'node:fs';
import { decodeLine } from './raw-bytes.ts';

/** A longer line is skipped. Matching only its beginning could cut a number, like a kill. */
export const eventLineBytesMax = 2 ** 16;

const chunkBytes = 2 ** 16;
const overlapBytes = 64;
const lineFeed = 10;
const carriageReturn = 13;
const noBytes: Buffer = Buffer.alloc(0);

/** `text` is undefined for a line that is too long. `number` counts the file's lines from 1. */
type OnLine = (text: string | undefined, number: number) => void;

export interface TailListener {
  readonly onLine: OnLine;
  readonly onTruncated: () => void;
  /** Called before the lines of a read, with the bytes that the file has gained. */
  readonly onGrowth?: ((bytes: number) => void) | undefined;
  /** The file has been read to its end. */
  readonly onEnd?: (() => void) | undefined;
}

export class LogTail implements Disposable {
  readonly #path: string;
  readonly #listener: TailListener;
  #file: number | undefined;
  #offset = 0;
  #lineCount = 0;
  /** The bytes before `#offset`, to notice that the file was truncated and has grown again. */
  #lastBytes = noBytes;
  /** Undefined once the unfinished line is too long. */
  #unfinished: Buffer | undefined = noBytes;
  /** A line feed that comes next belongs to the same line end. */
  #isAfterReturn = false;

  /** The file need not exist yet. */
  constructor(path: string, listener: TailListener) {
    this.#path = path;
    this.#listener = listener;
  }

  /** Reads what the file has gained, up to `bytesMax`. */
  read(bytesMax = Infinity): void {
    if (this.#file === undefined && !existsSync(this.#path)) return;
    this.#file ??= openSync(this.#path, 'r');
    const { size } = fstatSync(this.#file);
    if (size === this.#offset) return this.#listener.onEnd?.();
    if (this.#wasTruncated()) this.#rewind();
    this.#listener.onGrowth?.(size - this.#offset);
    const end = Math.min(size, this.#offset + bytesMax);
    while (this.#offset < end) {
      const chunk = this.#bytesAt(this.#offset, Math.min(chunkBytes, end - this.#offset));
      if (chunk.length === 0) return;
      this.#offset += chunk.length;
      this.#lastBytes = chunk.subarray(-overlapBytes);
      this.#split(chunk);
    }
    if (end === size) this.#listener.onEnd?.();
  }

  /** Called when the node's process has ended, before the next one starts. */
  endStart(): void {
    this.read();
    this.#unfinished = noBytes;
  }

  [Symbol.dispose](): void {
    if (this.#file !== undefined) closeSync(this.#file);
    this.#file = undefined;
  }

  /** A server that opens /dev/stderr as its log file, but not for appending, truncates it. */
  #wasTruncated(): boolean {
    const { length } = this.#lastBytes;
    return !this.#bytesAt(this.#offset - length, length).equals(this.#lastBytes);
  }

  #rewind(): void {
    this.#listener.onTruncated();
    this.#offset = 0;
    this.#lineCount = 0;
    this.#lastBytes = noBytes;
    this.#unfinished = noBytes;
  }

  #bytesAt(offset: number, length: number): Buffer {
    const buffer = Buffer.allocUnsafe(length);
    return buffer.subarray(0, readSync(this.#file!, buffer, 0, length, offset));
  }

  #split(chunk: Buffer): void {
    const hasReturns = chunk.includes(carriageReturn);
    const endAfter = (from: number): number => {
      if (!hasReturns) return chunk.indexOf(lineFeed, from);
      const at = chunk.subarray(from).findIndex(isLineEnd);
      return at < 0 ? at : from + at;
    };
    let from = 0;
    for (let to; (to = endAfter(from)) >= 0; from = to + 1) {
      const isRestOfEnd = this.#isAfterReturn && to === from && chunk[to] === lineFeed;
      this.#isAfterReturn = chunk[to] === carriageReturn;
      if (isRestOfEnd) continue;
      const first = from === 0 ? this.#joined(chunk.subarray(0, to)) : undefined;
      const text = from === 0 ? first && decodeLine(first) : decodeLine(chunk, from, to);
      this.#unfinished = noBytes;
      this.#listener.onLine(text, ++this.#lineCount);
    }
    if (from < chunk.length) this.#isAfterReturn = false;
    this.#unfinished = this.#joined(chunk.subarray(from));
  }

  #joined(bytes: Buffer): Buffer | undefined {
    const head = this.#unfinished;
    return head && head.length + bytes.length <= eventLineBytesMax
      ? Buffer.concat([head, bytes])
      : undefined;
  }
}

const isLineEnd = (byte: number): boolean => byte === lineFeed || byte === carriageReturn;
