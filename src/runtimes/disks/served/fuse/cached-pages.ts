/**
 * Removes the bytes of a failed write from the kernel's cache. Since Linux 7.3 they stay there, so
 * a program would read what the disk has refused.
 *
 * The kernel copies them into pages that it has, or that the write covers. Any other page it keeps
 * locked until the write is answered, and dropping that one would wait for the answer. So this
 * tracks which pages the kernel has.
 */
import { write } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Inode } from '../../model/inodes.ts';
import { pageBytes } from '../../model/unwritten-pages.ts';
import { BlockSet } from '../block-set.ts';
import type { Volume } from '../volume.ts';
import { decodeChanges } from './attributes.ts';
import { encodeInvalidation, type Request, uint64 } from './protocol.ts';

/** The kernel may have evicted a page, which is then locked after all. */
const dropMsMax = 100;

export class CachedPages {
  readonly #device: number;
  readonly #volume: Volume;
  readonly #pages = new WeakMap<Inode, BlockSet>();
  /** One at a time: each takes a thread, and reading the requests needs one too. */
  #dropping: Promise<void> = Promise.resolve();

  constructor(device: number, volume: Volume) {
    this.#device = device;
    this.#volume = volume;
  }

  /** Must see every request before it is carried out. */
  note(request: Request): void {
    const { operation, inode, body } = request;
    if (operation === 'read' || operation === 'write')
      this.#of(inode).add(pagesOf(request, operation === 'read' ? 'touched' : 'covered'));
    else if (operation === 'setattr' && decodeChanges(body, 0).size !== undefined)
      this.#pages.delete(this.#volume.inode(inode));
  }

  /** Resolves when the failed write may be answered. */
  async drop(request: Request): Promise<void> {
    const pages = this.#of(request.inode);
    const [first, after] = pagesOf(request, 'touched');
    const end = pages.covers([after - 1, after]) ? after : after - 1;
    if (end <= first) return;
    pages.delete([first, end]);
    const message = encodeInvalidation(request.inode, first * pageBytes, (end - first) * pageBytes);
    // It fails if the kernel has forgotten the file, and its pages with it.
    this.#dropping = this.#dropping.then(
      () => new Promise((resolve) => write(this.#device, message, () => resolve())),
    );
    await Promise.race([this.#dropping, sleep(dropMsMax)]);
  }

  /** Resolves when the device is no longer used. */
  idle(): Promise<void> {
    return this.#dropping;
  }

  #of(number: number): BlockSet {
    const inode = this.#volume.inode(number);
    const pages = this.#pages.get(inode) ?? new BlockSet();
    this.#pages.set(inode, pages);
    return pages;
  }
}

/** Reads and writes have their position and size at the same place. */
function pagesOf({ body }: Request, which: 'touched' | 'covered'): readonly [number, number] {
  const start = uint64(body, 8) / pageBytes;
  const end = start + body.readUInt32LE(16) / pageBytes;
  return which === 'touched'
    ? [Math.floor(start), Math.ceil(end)]
    : [Math.ceil(start), Math.floor(end)];
}
