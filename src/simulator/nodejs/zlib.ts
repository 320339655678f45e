/**
 * `node:zlib` without threads, which would finish in a different order in every run. Streams
 * compress each chunk synchronously, and continue on the next tick as if a thread had done it.
 */
import { Duplex } from 'node:stream';
import zlib from 'node:zlib';
import type { NodeJsHost } from './host.ts';
import { refusal } from './refusing.ts';
import { codedError } from './system-error.ts';

type Callback = (error: Error | null, result?: Buffer) => void;
type AnyFunction = (...args: unknown[]) => unknown;

/** The native handle of a zlib stream. `writeSync` does the work of `write` on this thread. */
interface Handle {
  write(...args: unknown[]): void;
  writeSync(...args: unknown[]): void;
  init(...args: unknown[]): void;
}

type ZlibStream = { readonly _handle: Handle | null };

/** The names of the stream classes, such as `Gzip`. Each has a factory, such as `createGzip`. */
const classes = Object.keys(zlib).filter((name) => Object.hasOwn(zlib, `create${name}`));

/** Zip archives are refused, because they read real files and use the thread pool. */
export function zlibOf(host: NodeJsHost): object {
  const refused = Object.keys(zlib)
    .filter((name) => /Zip|^zip/.test(name))
    .map((name) => [name, refusal(host, `zlib.${name}`)] as const);
  return { ...zlibWithoutThreads(), ...Object.fromEntries(refused) };
}

export function zlibWithoutThreads(): object {
  const real = zlib as unknown as Readonly<Record<string, AnyFunction>>;
  const streams = classes.flatMap((name) => [
    [name, withoutThreads(real[name]!)],
    [`create${name}`, (...args: unknown[]) => onThisThread(real[`create${name}`]!(...args))],
  ]);
  const calls = Object.keys(zlib)
    .filter((name) => Object.hasOwn(zlib, `${name}Sync`))
    .map((name) => [name, withCallback(real[`${name}Sync`]!)]);
  const passedThrough = Object.getOwnPropertyNames(zlib)
    .filter((name) => typeof real[name] !== 'function' || /Sync$|^crc32$/.test(name))
    .map((name) => [name, real[name]]);
  return Object.fromEntries([...passedThrough, ...streams, ...calls]) as object;
}

const formats: Readonly<Record<string, readonly [compress: string, decompress: string]>> = {
  gzip: ['createGzip', 'createGunzip'],
  deflate: ['createDeflate', 'createInflate'],
  'deflate-raw': ['createDeflateRaw', 'createInflateRaw'],
  brotli: ['createBrotliCompress', 'createBrotliDecompress'],
};

/** Creates the class `CompressionStream` (0) or `DecompressionStream` (1). */
const webStreamOf = (direction: 0 | 1): object =>
  function (this: object, format: string): void {
    if (!Object.hasOwn(formats, format))
      throw codedError(
        TypeError,
        'ERR_INVALID_ARG_VALUE',
        `The argument 'format' is invalid: ${format}`,
      );
    const create = (zlib as unknown as Record<string, AnyFunction>)[formats[format]![direction]]!;
    Object.assign(this, Duplex.toWeb(onThisThread(create()) as Duplex));
  };

export const compressionStreams = {
  CompressionStream: webStreamOf(0),
  DecompressionStream: webStreamOf(1),
};

/** Wraps a stream class. Programs may call it with or without `new`, or extend it. */
const withoutThreads = (streamClass: AnyFunction): AnyFunction =>
  new Proxy(streamClass, {
    apply: (target, self, args) => onThisThread(Reflect.apply(target, self, args)),
    construct: (target, args, newTarget) =>
      onThisThread(Reflect.construct(target, args, newTarget)) as object,
  });

/** Derives the callback form of a synchronous function. It calls back on the next tick. */
const withCallback =
  (work: AnyFunction) =>
  (...args: readonly unknown[]): void => {
    const callback = args.at(-1) as Callback;
    let result: Parameters<Callback>;
    try {
      result = [null, work(...args.slice(0, -1)) as Buffer];
    } catch (error) {
      result = [error as Error];
    }
    process.nextTick(callback, ...result);
  };

/** Patches a zlib stream's handle, so that it works synchronously instead of in the thread pool. */
function onThisThread(stream: unknown): unknown {
  const handle = (stream as ZlibStream)._handle;
  if (handle === null) return stream;
  const written = writtenCallback();
  handle.write = (...args) => {
    handle.writeSync(...args);
    process.nextTick(() => written.call(handle));
  };
  return stream;
}

let cachedCallback: AnyFunction | undefined;

/**
 * Node's internal callback for a finished write, which all handles share. It is private, so it is
 * captured from the arguments of `init`.
 */
function writtenCallback(): AnyFunction {
  if (cachedCallback !== undefined) return cachedCallback;
  // The first stream gives access to the handles' prototype. A second one is then created while
  // `init` is intercepted.
  const { _handle: sample } = zlib.createGzip() as unknown as ZlibStream;
  const prototype = Object.getPrototypeOf(sample) as Handle;
  const original = Object.getOwnPropertyDescriptor(prototype, 'init')!;
  const init = original.value as Handle['init'];
  prototype.init = function (this: Handle, ...args) {
    cachedCallback = args.find((each): each is AnyFunction => typeof each === 'function');
    init.apply(this, args);
  };
  try {
    zlib.createGzip().close();
  } finally {
    Object.defineProperty(prototype, 'init', original);
  }
  return cachedCallback!;
}
