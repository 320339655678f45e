/**
 * Reads and writes the memory of a traced process, with the process's own page permissions. Kernels
 * with `proc_mem.force_override=ptrace` or `never` allow no more than that through /proc, so
 * read-only pages are written with `Thread.writeCode`.
 */
import { closeSync, openSync, readSync, writeSync } from 'node:fs';

export class Memory {
  readonly #file: number;

  /** The file stays usable if the process later changes its user or forbids being traced. */
  constructor(thread: number) {
    this.#file = openSync(`/proc/${thread}/mem`, 'r+');
  }

  /** Returns fewer bytes if the mapping ends first, and none after the process has exited. */
  read(address: number, length: number): Buffer {
    const bytes = Buffer.alloc(length);
    const count = unlessUnmapped(address, () => readSync(this.#file, bytes, 0, length, address));
    return bytes.subarray(0, count);
  }

  write(address: number, bytes: Buffer): void {
    unlessUnmapped(address, () => writeSync(this.#file, bytes, 0, bytes.length, address));
  }

  close(): void {
    closeSync(this.#file);
  }
}

/** Returns the number of bytes transferred, or 0 for an invalid address: a server may pass any. */
function unlessUnmapped(address: number, transfer: () => number): number {
  if (!Number.isSafeInteger(address) || address <= 0) return 0;
  try {
    return transfer();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EIO') return 0;
    throw error;
  }
}
