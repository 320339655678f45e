/**
 * Detects `sync` and `syncfs` calls on one mount. The kernel does not pass them on to an ordinary
 * FUSE file system, but it does write back all dirty pages. So a hidden file, the marker, is kept
 * dirty by a helper process (`page-holder.ts`), and a write of the marker's page is treated as the
 * call. `dirty-limit.ts` keeps the kernel from writing it for other reasons.
 */
import { join } from 'node:path';
import type { PowerLoss } from '../../../core/faults/power-loss.ts';
import { detachedFile } from '../model/detached-file.ts';
import type { FileInode } from '../model/inodes.ts';
import { holdPage, type PageHolder } from './page-holder.ts';

/**
 * The kernel also writes back a page that has been dirty for 30 s. That would make recent changes
 * durable and hide a missing sync, so the marker is replaced sooner.
 */
const markerMsMax = 10_000;

/** The mapped pages of a call may arrive after the marker, with no sign of the last one. */
const writeBack = { gapMsMax: 250, msMax: 3000 };
/** With this many mapped bytes, the kernel may have started the write-back by itself. */
const backgroundBytesMin = 4 * 2 ** 20;

/** The inode number of the first marker. Later ones count down, far above all other inodes. */
const numberFirst = 2 ** 32 - 1;
const namePrefix = '.dsp-sync-';

interface Marker {
  readonly inode: FileInode;
  readonly holder: PageHolder;
  /** Also true while the page is being made dirty, or is on its way to the disk. */
  isDirty: boolean;
  /** Pending until the page is dirty. */
  touching: Promise<void> | undefined;
}

export class SyncWatch {
  readonly #folder: string;
  readonly #onSync: () => void;
  /** By name, oldest first. There are two while one replaces the other. */
  readonly #markers = new Map<string, Marker>();
  /** The markers whose writes count as syncs. The last write of an exiting holder does not. */
  readonly #watched = new Set<Marker>();
  /**
   * The marker that changes wait for. Its holder must have opened it already: a name change locks
   * the folder until its reply, and would deadlock with a holder that looks up the marker.
   */
  #current: Marker | undefined;
  #markersCreated = 0;
  #replacing: Promise<void> = Promise.resolve();
  #timer: NodeJS.Timeout | undefined;
  #hasFailed = false;
  /** The write-back that began with the latest write of the marker. */
  #latest = { startMs: -Infinity, lastMs: -Infinity, bytes: 0 };
  #assumesSyncfs = false;
  #sawSyncfs = false;

  constructor(folder: string, onSync: () => void) {
    this.#folder = folder;
    this.#onSync = onSync;
  }

  get blindSpots(): Pick<PowerLoss, 'missesSyncfs' | 'assumesSyncfs' | 'sawSyncfs'> {
    return {
      ...(this.#hasFailed && { missesSyncfs: true }),
      ...(this.#assumesSyncfs && { assumesSyncfs: true }),
      ...(this.#sawSyncfs && { sawSyncfs: true }),
    };
  }

  /** The disk must be mounted. */
  async start(): Promise<void> {
    await this.#replaceMarker();
    this.#timer = setInterval(() => void this.#replaceMarker(), markerMsMax).unref();
  }

  /** Processes the sync calls that have already returned. */
  async flush(): Promise<void> {
    if (this.#current) await this.#touch(this.#current);
  }

  /** Processes the sync calls that have already returned, and ends the holders. */
  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await this.#replacing;
    this.#current = undefined;
    await this.#retire([...this.#watched]);
  }

  /** Creates a new marker, makes it the current one once it is dirty, and retires the old ones. */
  #replaceMarker(): Promise<void> {
    this.#replacing = this.#replacing.then(async () => {
      if (this.#hasFailed) return;
      const old = [...this.#watched];
      const marker = this.#newMarker();
      await this.#touch(marker);
      this.#current = marker;
      // Dirty the new marker again if needed: a sync may have cleaned it while a later change
      // touched only the old one.
      await this.afterChange();
      await this.#retire(old);
    });
    return this.#replacing;
  }

  /** Looks up a marker by name. Markers are in the disk's root folder, hidden from listings. */
  named(name: string): FileInode | undefined {
    return this.#markers.get(name)?.inode;
  }

  /** Handles a write to this inode if it is a marker, and returns whether it is. */
  takeWrite(inode: FileInode): boolean {
    if (inode.number <= numberFirst - this.#markersCreated) return false;
    const marker = [...this.#watched].find((each) => each.inode === inode);
    if (marker === undefined) return true;
    marker.isDirty = false;
    this.#sawSyncfs = true;
    this.#onSync();
    const nowMs = performance.now();
    this.#latest = { startMs: nowMs, lastMs: nowMs, bytes: 0 };
    // Do not wait for the next change: the disk does not see those of mapped pages.
    void this.afterChange();
    return true;
  }

  /** Whether mapped pages that arrive now belong to the latest call, and so are durable. */
  coversWriteBack(bytes: number): boolean {
    const latest = this.#latest;
    const nowMs = performance.now();
    if (nowMs - latest.lastMs > writeBack.gapMsMax || nowMs - latest.startMs > writeBack.msMax)
      return false;
    latest.lastMs = nowMs;
    latest.bytes += bytes;
    this.#assumesSyncfs ||= latest.bytes >= backgroundBytesMin;
    return true;
  }

  /** Must be called after a change to the disk, and awaited before the change is confirmed. */
  afterChange(): Promise<void> | undefined {
    const marker = this.#current;
    if (marker === undefined) return undefined;
    return marker.isDirty ? marker.touching : this.#touch(marker);
  }

  #newMarker(): Marker {
    const times = { accessedMs: 0, modifiedMs: 0, changedMs: 0, bornMs: 0 };
    const inode = detachedFile(numberFirst - this.#markersCreated, {
      ...times,
      mode: 0o100_600,
      uid: 0,
      gid: 0,
    });
    inode.links = 1;
    inode.content().resize(1);
    const name = `${namePrefix}${(this.#markersCreated += 1)}`;
    const holder = holdPage(join(this.#folder, name));
    const marker: Marker = { inode, holder, isDirty: false, touching: undefined };
    this.#markers.set(name, marker);
    this.#watched.add(marker);
    return marker;
  }

  /** Asks the marker's holder to make the page dirty, and resolves when it has. */
  #touch(marker: Marker): Promise<void> {
    marker.isDirty = true;
    const touching = marker.holder.touch().then((isTouched) => {
      if (!isTouched) this.#hasFailed = true;
      if (marker.touching === touching) marker.touching = undefined;
    });
    marker.touching = touching;
    return touching;
  }

  async #retire(markers: readonly Marker[]): Promise<void> {
    for (const marker of markers) {
      // Older kernels return from `syncfs` before the page has arrived. A touch waits for it.
      await this.#touch(marker);
      this.#watched.delete(marker);
      await marker.holder.end();
    }
    for (const [name, marker] of this.#markers)
      if (markers.includes(marker)) this.#markers.delete(name);
  }
}
