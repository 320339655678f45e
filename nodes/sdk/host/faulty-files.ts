/** Files on a slow or failing disk: syncs take longer, and operations fail with an I/O error. */
import { statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '../../../src/core/random.ts';
import type { DiskErrors } from '../../../src/core/seams/host-faults.ts';
import type { Files } from '../files.ts';
import { type HostFaults, type hostFolders, writeHit } from './host-faults.ts';

/** `files` must be those of `folders.files`, and must be used one operation at a time. */
export function faultyFiles(
  files: Files,
  folders: ReturnType<typeof hostFolders>,
  faults: () => HostFaults,
  random: Random,
): Files {
  /**
   * The number of the last error that was injected. A process that starts after a one-time error
   * must not see it.
   */
  let lastErrorNumber = faults().errors?.number;
  /** Bytes appended to each file after its last sync. */
  const unsynced = new Map<string, number>();

  const fails = (operation: DiskErrors['of']): boolean => {
    const { errors } = faults();
    if (errors?.of !== operation || (errors.number === lastErrorNumber && !errors.lasting))
      return false;
    lastErrorNumber = errors.number;
    writeHit(folders.hits, 'error');
    return true;
  };
  const slowly = async (sync: () => Promise<void>): Promise<void> => {
    if (faults().syncMs > 0) writeHit(folders.hits, 'slow');
    const beganMs = performance.now();
    await sync();
    const leftMs = faults().syncMs - (performance.now() - beganMs);
    if (leftMs > 0) await sleep(leftMs);
  };

  return {
    ...files,
    async append(name, bytes) {
      if (faults().isFull) {
        writeHit(folders.hits, 'full');
        throw new Error('ENOSPC: no space left on device, write');
      }
      const isTorn = fails('write');
      const written = isTorn ? bytes.subarray(0, random.integer(0, bytes.length)) : bytes;
      await files.append(name, written);
      unsynced.set(name, (unsynced.get(name) ?? 0) + written.length);
      if (isTorn) throw ioError('write');
    },
    async truncate(name, length) {
      if (fails('write')) throw ioError('write');
      await files.truncate(name, length);
      unsynced.delete(name);
    },
    async rename(from, to) {
      await files.rename(from, to);
      unsynced.set(to, unsynced.get(from) ?? 0);
      unsynced.delete(from);
    },
    async syncFile(name) {
      const isLost = fails('sync');
      const unsyncedBytes = unsynced.get(name) ?? 0;
      if (isLost && unsyncedBytes > 0)
        zeroEnd(join(folders.files, name), random.integer(1, unsyncedBytes));
      await slowly(() => files.syncFile(name));
      unsynced.delete(name);
      if (isLost) throw ioError('sync');
    },
    async syncFolder() {
      if (fails('sync')) throw ioError('sync');
      await slowly(() => files.syncFolder());
    },
  };
}

/**
 * Simulates what Linux leaves of pages that it could not write, once they are evicted from its
 * cache.
 */
function zeroEnd(path: string, bytes: number): void {
  const { size } = statSync(path);
  truncateSync(path, size - bytes);
  truncateSync(path, size);
}

const ioError = (operation: DiskErrors['of']): Error => new Error(`EIO: i/o error, ${operation}`);
