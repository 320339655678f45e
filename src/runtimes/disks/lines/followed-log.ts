/** Reads what another process appends to a log, as soon as the kernel reports it. */
import { fstatSync, openSync, readSync, watch } from 'node:fs';

const chunkBytes = 64 * 1024;
const pollMs = 10;

/** Follows the log until this process ends. `bytes` are only valid during the call. */
export function followLog(path: string, onBytes: (bytes: Buffer) => void): void {
  const file = openSync(path, 'a+');
  const chunk = Buffer.alloc(chunkBytes);
  let position = fstatSync(file).size;
  const readNew = (): void => {
    for (let length; (length = readSync(file, chunk, 0, chunkBytes, position)) > 0;) {
      position += length;
      onBytes(chunk.subarray(0, length));
    }
  };
  try {
    watch(path, readNew);
  } catch {
    // The user's inotify instances are used up.
    setInterval(readNew, pollMs);
  }
}
