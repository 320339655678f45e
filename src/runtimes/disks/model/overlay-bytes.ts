/** Changes to the content of a file that leave the file itself as it is. */
import { BlockSet } from './block-set.ts';
import { type ByteRange, type FileBytes, pageBytes } from './file-bytes.ts';
import { roundDown } from './linux/ranges.ts';

/** Valid until `base` changes. */
export class OverlayBytes implements FileBytes {
  /** The pages that were written, by their start. */
  readonly pages = new Map<number, Buffer>();
  /** How much of the base no truncation has removed. */
  baseLength: number;
  length: number;
  readonly #base: FileBytes;

  constructor(base: FileBytes) {
    this.#base = base;
    this.baseLength = base.length;
    this.length = base.length;
  }

  read(position: number, length: number): Uint8Array {
    const end = Math.min(position + length, this.length);
    const pages: Buffer[] = [];
    for (let at = roundDown(position); at < end; at += pageBytes) pages.push(this.#pageAt(at));
    const offset = position - roundDown(position);
    return Buffer.concat(pages).subarray(offset, offset + Math.max(0, end - position));
  }

  write(position: number, bytes: Uint8Array): void {
    const end = position + bytes.length;
    for (let at = roundDown(position); at < end; at += pageBytes) {
      const page = this.#pageAt(at);
      const from = Math.max(at, position);
      page.set(bytes.subarray(from - position, at + pageBytes - position), from - at);
      this.pages.set(at, page);
    }
    this.length = Math.max(this.length, end);
  }

  resize(length: number): void {
    for (const [at, page] of this.pages)
      if (at >= length) this.pages.delete(at);
      else if (at + pageBytes > length) page.fill(0, length - at);
    this.baseLength = Math.min(this.baseLength, length);
    this.length = length;
  }

  dataRanges(start: number, end: number): ByteRange[] {
    const data = new BlockSet();
    for (const range of this.#base.dataRanges(0, this.baseLength)) data.add(range);
    for (const at of this.pages.keys()) data.add([at, at + pageBytes]);
    return data.within([start, Math.min(end, this.length)]);
  }

  #pageAt(start: number): Buffer {
    const length = Math.max(0, Math.min(pageBytes, this.baseLength - start));
    return this.pages.get(start) ?? Buffer.concat([this.#base.read(start, length)], pageBytes);
  }
}
