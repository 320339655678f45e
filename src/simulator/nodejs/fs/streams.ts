/** Node's own `fs.ReadStream` and `fs.WriteStream`, set up to use other `fs` functions. */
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

/**
 * Returns a plain function, not a class, because packages call it without `new` or inherit from it
 * in ES5 style.
 */
function streamBy(original: Stream, functions: object): () => void {
  function OwnStream(this: unknown, path: unknown, encodingOrOptions?: unknown): unknown {
    if (!(this instanceof original)) return Reflect.construct(OwnStream, [path, encodingOrOptions]);
    const options =
      typeof encodingOrOptions === 'string'
        ? { encoding: encodingOrOptions }
        : (encodingOrOptions as object | undefined);
    const { fd } = (options ?? {}) as { readonly fd?: unknown };
    // Node.js accepts only its own file handles, so it gets the descriptor of a simulated one.
    const handle = typeof fd === 'object' && fd !== null ? fd : undefined;
    const descriptor = handle === undefined ? {} : { fd: (handle as { readonly fd: number }).fd };
    Reflect.apply(original, this, [path, { ...options, ...descriptor, fs: functions }]);
    return undefined;
  }
  OwnStream.prototype = original.prototype as unknown;
  return OwnStream as () => void;
}
