/**
 * The memory of a traced process, as far as the process itself may read and write it. Kernels with
 * `proc_mem.force_override=ptrace` or `never` allow no more through /proc; see `Thread.writeCode`.
 */
import { closeSync, openSync, readSync, writeSync } from 'node:fs';

export class Memory {
  readonly #file: number;

  /** The file stays usable if the process later changes its user or forbids being traced. */
  constructor(thread: number) {
    this.#file = openSync(`/proc/${thread}/mem`, 'r+');
  }

  /** The result ends where the memory does; it is empty after the process has ended. */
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

/** Addresses come from the server, so they may be anything. */
function unlessUnmapped(address: number, transfer: () => number): number {
  if (!Number.isSafeInteger(address) || address <= 0) return 0;
  try {
    return transfer();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EIO') return 0;
    throw error;
  }
}
