/**
 * The calls of `node:fs` that read into buffers, or write from them. Each is a generator that
 * yields while it waits for the disk (see `operation.ts`). `slotOf` parses the overloaded arguments
 * into the bytes to use and a file position.
 */
import { bytesOf } from './arguments.ts';
import type { OpenFiles } from './open-files.ts';
import type { FsOperation } from './operation.ts';
import { positionOf, slotOf } from './slots.ts';

type Buffers = readonly NodeJS.ArrayBufferView[];

export const bufferCalls = (files: OpenFiles) => ({
  *read(fd: unknown, ...args: readonly unknown[]): FsOperation<number> {
    const { bytes, position } = slotOf(args);
    return yield* files.read(fd, bytes, position);
  },
  *readv(fd: unknown, buffers: Buffers, position?: unknown): FsOperation<number> {
    // Reads once into a single buffer, and then distributes the bytes.
    const bytes = Buffer.alloc(buffers.reduce((sum, { byteLength }) => sum + byteLength, 0));
    const length = yield* files.read(fd, bytes, positionOf(position));
    let start = 0;
    for (const buffer of buffers) {
      const end = Math.min(length, start + buffer.byteLength);
      if (start < end) bytesOf(buffer).set(bytes.subarray(start, end));
      start += buffer.byteLength;
    }
    return length;
  },
  /** `fd, buffer, offset, length, position` or `fd, text, position, encoding`. */
  *write(fd: unknown, data: unknown, ...args: readonly unknown[]): FsOperation<number> {
    if (typeof data === 'string')
      return yield* files.write(fd, bytesOf(data, args[1]), positionOf(args[0]));
    const { bytes, position } = slotOf([bytesOf(data), ...args]);
    return yield* files.write(fd, bytes, position);
  },
  writev: (fd: unknown, buffers: Buffers, position?: unknown) =>
    files.write(fd, Buffer.concat(buffers.map((each) => bytesOf(each))), positionOf(position)),
});
