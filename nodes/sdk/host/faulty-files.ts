/**
 * Wraps a node's files to inject disk faults: syncs take longer, the disk is full, or operations
 * fail with an I/O error. `faults()` returns what the controller (the process that runs the test)
 * has currently set. Each affected operation is recorded as a "hit", so that the controller can
 * tell whether a fault had an effect.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '../../../src/core/random.ts';
import type { DiskErrors } from '../../../src/core/seams/host-faults.ts';
import type { Files } from '../files.ts';
import type { JournalledFiles } from './disk-journal.ts';
import { type HostFaults, type hostFolders, writeHit } from './host-faults.ts';

/** `files` must be those of `folders.files`, and must be used one operation at a time. */
export function faultyFiles(
  files: JournalledFiles,
  folders: ReturnType<typeof hostFolders>,
  faults: () => HostFaults,
  random: Random,
): Files {
  /**
   * The controller numbers the errors that it sets, and one that is not `lasting` fails only one
   * operation. This is the number of the last error that was used up. It starts at the current one,
   * so that a restarted process does not get the same error again.
   */
  let lastErrorNumber = faults().errors?.number;

  /** Whether this operation must fail. If so, it uses up the error and records a hit. */
  const takeError = (operation: DiskErrors['of']): boolean => {
    const { errors } = faults();
    if (errors?.of !== operation || (errors.number === lastErrorNumber && !errors.lasting))
      return false;
    lastErrorNumber = errors.number;
    writeHit(folders.hits, 'error');
    return true;
  };
  /** Runs the sync, and stretches it to at least `syncMs`. */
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
      if (faults().isFull && bytes.length > 0) {
        writeHit(folders.hits, 'full');
        throw new Error('ENOSPC: no space left on device, write');
      }
      const isTorn = takeError('write');
      const written = isTorn ? bytes.subarray(0, random.integer(0, bytes.length)) : bytes;
      await files.append(name, written);
      if (isTorn) throw ioError('write');
    },
    async truncate(name, length) {
      if (takeError('write')) throw ioError('write');
      await files.truncate(name, length);
    },
    async syncFile(name) {
      if (!takeError('sync')) return slowly(() => files.syncFile(name));
      await slowly(() => Promise.resolve());
      files.failSync(name);
      throw ioError('sync');
    },
    async syncFolder() {
      if (takeError('sync')) throw ioError('sync');
      await slowly(() => files.syncFolder());
    },
  };
}

const ioError = (operation: DiskErrors['of']): Error => new Error(`EIO: i/o error, ${operation}`);
