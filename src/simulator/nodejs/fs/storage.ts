/** The state that the calls of `node:fs` share: a simulated host's disk, devices and clock. */
import { DiskError, type SimulatedDisk } from '../../../runtimes/disks/model/disk.ts';
import type { Inode } from '../../../runtimes/disks/model/inodes.ts';
import type { Device } from './devices.ts';
import { notifyModified } from './file-events.ts';
import { type Call, failed, type Places } from './places.ts';

export interface Storage {
  readonly disk: SimulatedDisk;
  readonly places: Places;
  /** By absolute path. */
  readonly devices: ReadonlyMap<string, Device> | undefined;
  /** The date for new and changed files. */
  readonly nowMs: () => number;
  /** Writes to the program's standard output (1) or error output (2). */
  print(output: 1 | 2, text: string): void;
}

/** Runs `work`, and turns an injected disk error into the system error of this call. */
export function attempt<T>(call: Call, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof DiskError ? failed(error.code, call) : error;
  }
}

export function touch(inode: Inode, nowMs: number): void {
  const { attributes } = inode;
  attributes.modifiedMs = nowMs;
  attributes.changedMs = nowMs;
  // A folder's watchers get the event of the entry instead.
  if (inode.kind === 'file') notifyModified(inode);
}
