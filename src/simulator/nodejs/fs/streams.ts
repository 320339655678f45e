/** `fs.ReadStream` and `fs.WriteStream`: Node.js's own, which read and write by other functions. */
import fs from 'node:fs';

type Stream = typeof fs.ReadStream | typeof fs.WriteStream;

export type Streams = ReturnType<typeof streamsBy>;

/** `functions` are `open`, `read`, `write`, `close` and so on, with callbacks. */
export function streamsBy(functions: object) {
  const ReadStream = streamBy(fs.ReadStream, functions);
  const WriteStream = streamBy(fs.WriteStream, functions);
  return {
    ReadStream,
    WriteStream,
    FileReadStream: ReadStream,
    FileWriteStream: WriteStream,
    createReadStream: (path: unknown, options?: unknown) =>
      Reflect.construct(ReadStream, [path, options]) as fs.ReadStream,
    createWriteStream: (path: unknown, options?: unknown) =>
      Reflect.construct(WriteStream, [path, options]) as fs.WriteStream,
  };
}

/** A function as in Node.js, because packages call it without `new` or derive others from it. */
function streamBy(original: Stream, functions: object): () => void {
  function OwnStream(this: unknown, path: unknown, given?: unknown): unknown {
    if (!(this instanceof original)) return Reflect.construct(OwnStream, [path, given]);
    const options = typeof given === 'string' ? { encoding: given } : (given as object | undefined);
    const { fd } = (options ?? {}) as { readonly fd?: unknown };
    // Node.js accepts only file handles of its own.
    const handle = typeof fd === 'object' && fd !== null ? fd : undefined;
    const number = handle === undefined ? {} : { fd: (handle as { readonly fd: number }).fd };
    Reflect.apply(original, this, [path, { ...options, ...number, fs: functions }]);
    return undefined;
  }
  OwnStream.prototype = original.prototype as unknown;
  return OwnStream as () => void;
}
