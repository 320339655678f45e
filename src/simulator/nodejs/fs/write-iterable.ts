/** `writeFile` and `appendFile` of `node:fs/promises`, which also accept streams and iterables. */
import { throwIfAborted } from '../system-error.ts';
import { optionsOf } from './arguments.ts';
import type { PromiseCalls } from './file-handle.ts';

/** Streams and generators, but not strings and buffers. */
const isIterable = (data: unknown): data is AsyncIterable<unknown> =>
  typeof data === 'object' &&
  data !== null &&
  !ArrayBuffer.isView(data) &&
  (Symbol.asyncIterator in data || Symbol.iterator in data);

/** Extends `writeFile` and `appendFile` among the promise-style calls to accept iterables. */
export function withIterables(calls: PromiseCalls): PromiseCalls {
  const writer =
    (name: string, flag: string): PromiseCalls[string] =>
    (file, data, options) =>
      isIterable(data)
        ? (writeChunks(calls, file, data, options, flag) as Promise<never>)
        : calls[name]!(file, data, options);
  return { ...calls, writeFile: writer('writeFile', 'w'), appendFile: writer('appendFile', 'a') };
}

/** Writes each chunk to a path or descriptor. It syncs and closes only a file that it opened. */
async function writeChunks(
  calls: PromiseCalls,
  file: unknown,
  chunks: AsyncIterable<unknown>,
  options: unknown,
  defaultFlag: string,
): Promise<void> {
  const { flag = defaultFlag, mode, encoding, flush, signal } = optionsOf(options);
  throwIfAborted(signal);
  const fd = typeof file === 'number' ? file : await calls['open']!(file, flag, mode);
  try {
    throwIfAborted(signal);
    for await (const chunk of chunks) {
      const bytes = ArrayBuffer.isView(chunk)
        ? chunk
        : Buffer.from(chunk as string, encoding as BufferEncoding);
      await calls['writeFile']!(fd, bytes, { signal });
      throwIfAborted(signal);
    }
    if (flush === true && fd !== file) await calls['fsync']!(fd);
  } finally {
    if (fd !== file) await calls['close']!(fd);
  }
}
