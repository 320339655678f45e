/**
 * Implements the `files` of a node's Env on a simulated disk. Env is the interface through which
 * dsp's own node programs use clocks, connections and files. Operations run one at a time, as they
 * do with real files.
 */
import type { Files } from '../../../nodes/sdk/files.ts';
import type { VirtualTime } from '../clock/virtual-time.ts';
import type { NodeProcess } from '../process/node-process.ts';
import type { SimulatedDisk } from '../../runtimes/disks/model/disk.ts';
import { FlatFolder } from '../../runtimes/disks/model/flat-folder.ts';

/** Duration of an operation that does not wait for the disk itself. */
const cachedMs = 0.02;

/** If the process is killed, its queued operations never run. */
export function simulatedFiles(
  disk: SimulatedDisk,
  process: NodeProcess,
  time: VirtualTime,
): Files {
  const folder = new FlatFolder(disk);
  /** The virtual time at which the last queued operation ends. */
  let freeAtMs = 0;
  /** Runs the operation `durationMs` after the end of those that were queued before it. */
  const enqueue = <T>(durationMs: number, operation: () => T): Promise<T> =>
    new Promise((resolve, reject) => {
      freeAtMs = Math.max(time.nowMs, freeAtMs) + durationMs;
      time.soon(freeAtMs - time.nowMs, () =>
        process.run(() => {
          try {
            resolve(operation());
          } catch (error) {
            reject(error);
          }
        }),
      );
    });
  return {
    read: (name) => enqueue(cachedMs, () => folder.read(name)),
    append: (name, bytes) => enqueue(cachedMs, () => folder.append(name, bytes)),
    truncate: (name, length) => enqueue(cachedMs, () => folder.truncate(name, length)),
    rename: (from, to) => enqueue(cachedMs, () => folder.rename(from, to)),
    remove: (name) => enqueue(cachedMs, () => folder.remove(name)),
    list: () => enqueue(cachedMs, () => folder.list()),
    // `beginSync` returns how long the sync takes.
    syncFile: (name) => enqueue(disk.beginSync(), () => folder.syncFile(name)),
    syncFolder: () => enqueue(disk.beginSync(), () => folder.syncFolder()),
  };
}
