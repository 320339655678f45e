/** Reads requests from `/dev/fuse`, and writes replies to it. */
import { read, writeSync } from 'node:fs';
import { encodeReply, type ErrorName } from './protocol.ts';

/** How soon to read again after EPERM, with which reads fail until the file system is mounted. */
const mountPollMs = 1;

/**
 * Reads one request and resolves with its length. 0 means that the read must be repeated, for
 * example because the request was cancelled.
 */
export function nextRequest(device: number, buffer: Buffer): Promise<number | 'unmounted'> {
  return new Promise((resolve, reject) => {
    read(device, buffer, 0, buffer.length, null, (error, length) => {
      if (error === null) resolve(length);
      else if (error.code === 'ENODEV' || error.code === 'ECONNABORTED') resolve('unmounted');
      else if (error.code === 'EPERM') setTimeout(resolve, mountPollMs, 0);
      else if (['ENOENT', 'EINTR', 'EAGAIN'].includes(error.code ?? '')) resolve(0);
      else reject(error);
    });
  });
}

export function writeReply(device: number, id: bigint, body: Uint8Array, error?: ErrorName): void {
  try {
    writeSync(device, encodeReply(id, body, error));
  } catch (thrown) {
    // The request was cancelled, or the file system is being unmounted.
    if (
      !['ENOENT', 'ENODEV', 'ECONNABORTED'].includes((thrown as NodeJS.ErrnoException).code ?? '')
    )
      throw thrown;
  }
}
