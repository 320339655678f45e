/**
 * Removes the bytes of a failed write from the kernel's cache. Since Linux 7.3 they stay there, so
 * a program would read what the disk has refused. Also evicts files whose reads must be seen.
 *
 * The kernel copies the bytes into pages that are already cached, or that the write covers
 * entirely. It keeps any other page locked until the write has its reply, so invalidating that page
 * first would deadlock. This module therefore tracks which pages the kernel has cached.
 */
import { write } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Inode } from '../../model/inodes.ts';
import { pageBytes } from '../../model/file-bytes.ts';
import { BlockSet } from '../../model/block-set.ts';
import type { Volume } from '../volume.ts';
import { decodeChanges } from './attributes.ts';
import { encodeInvalidation, type FuseRequest, uint64 } from './protocol.ts';

/** Bounds the wait, because the kernel may have evicted a page, which is then locked after all. */
const dropMsMax = 100;

export class CachedPages {
  readonly #device: number;
  readonly #volume: Volume;
  /** The numbers of the pages that the kernel has cached, for each file. */
  readonly #pages = new WeakMap<Inode, BlockSet>();
  /** Invalidations run one at a time: each takes a pool thread, and reading requests needs one. */
  #dropping: Promise<void> = Promise.resolve();
  #evictions = 0;

  constructor(device: number, volume: Volume) {
    this.#device = device;
    this.#volume = volume;
  }

  /** Must see every request before it is carried out. */
  note(request: FuseRequest): void {
    const { operation, inode, body } = request;
    if (operation === 'read' || operation === 'write')
      this.#pagesOf(inode).add(pagesOf(request, operation === 'read' ? 'touched' : 'covered'));
    else if (operation === 'setattr' && decodeChanges(body, 0).size !== undefined)
      this.#pages.delete(this.#volume.inode(inode));
  }

  /** Invalidates the pages of a failed write. Resolves when the error reply may be sent. */
  async drop(request: FuseRequest): Promise<void> {
    const pages = this.#pagesOf(request.inode);
    const [first, after] = pagesOf(request, 'touched');
    // Leave out the last page unless it is cached, because the kernel keeps it locked.
    const end = pages.covers([after - 1, after]) ? after : after - 1;
    if (end <= first) return;
    pages.delete([first, end]);
    const message = encodeInvalidation(request.inode, first * pageBytes, (end - first) * pageBytes);
    this.#send(message);
    await Promise.race([this.#dropping, sleep(dropMsMax)]);
  }

  get isEvicting(): boolean {
    return this.#evictions > 0;
  }

  /** Drops the attributes of the inodes, and the first `bytes` of each file. */
  async evict(inodes: readonly Inode[], bytes: number): Promise<void> {
    for (const inode of inodes) {
      const pages = inode.kind === 'file' ? Math.ceil(Math.min(bytes, inode.size) / pageBytes) : 0;
      if (pages > 0) this.#pages.get(inode)?.delete([0, pages]);
      this.#send(encodeInvalidation(inode.number, pages > 0 ? 0 : -1, pages * pageBytes));
    }
    this.#evictions += 1;
    await this.#dropping;
    this.#evictions -= 1;
  }

  /** Resolves when the device is no longer used. */
  idle(): Promise<void> {
    return this.#dropping;
  }

  /** The write fails if the kernel has already forgotten the file and its pages, which is fine. */
  #send(message: Buffer): void {
    this.#dropping = this.#dropping.then(
      () => new Promise((resolve) => write(this.#device, message, () => resolve())),
    );
  }

  #pagesOf(number: number): BlockSet {
    const inode = this.#volume.inode(number);
    const pages = this.#pages.get(inode) ?? new BlockSet();
    this.#pages.set(inode, pages);
    return pages;
  }
}

/**
 * Returns the first page of a read or a write, and the page after its last. `touched` includes
 * partly affected pages, and `covered` does not. Both requests have the position at offset 8 and
 * the size at 16.
 */
function pagesOf({ body }: FuseRequest, which: 'touched' | 'covered'): readonly [number, number] {
  const start = uint64(body, 8) / pageBytes;
  const end = start + body.readUInt32LE(16) / pageBytes;
  return which === 'touched'
    ? [Math.floor(start), Math.ceil(end)]
    : [Math.ceil(start), Math.floor(end)];
}
