/** The state that the calls of `node:fs` share: a simulated host's disk, devices and clock. */
import { DiskError, type SimulatedDisk } from '../../../runtimes/disks/model/disk.ts';
import type { Inode } from '../../../runtimes/disks/model/inodes.ts';
import type { Device } from './devices.ts';
import { notifyModified } from './file-events.ts';
import { type SyscallInfo, syscallError, type PathResolver } from './path-resolver.ts';

export interface Storage {
  readonly disk: SimulatedDisk;
  /** Resolves paths in the disk's file tree. */
  readonly paths: PathResolver;
  /** Devices such as `/dev/null`, by absolute path. */
  readonly devices: ReadonlyMap<string, Device>;
  /** The date for new and changed files. */
  readonly nowMs: () => number;
  /** Writes to the program's standard output (1) or error output (2). */
  print(output: 1 | 2, text: string): void;
}

/** Runs `work`, and turns an injected disk error into the system error of this call. */
export function withDiskErrors<T>(call: SyscallInfo, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof DiskError ? syscallError(error.code, call) : error;
  }
}

/** Records a change of content: updates the inode's times, and notifies a file's watchers. */
export function touch(inode: Inode, nowMs: number): void {
  const { attributes } = inode;
  attributes.modifiedMs = nowMs;
  attributes.changedMs = nowMs;
  // A folder's watchers get the event of the entry instead.
  if (inode.kind === 'file') notifyModified(inode);
}
