/**
 * `node:zlib` without threads: they would finish in an order that differs from run to run. Streams
 * compress each chunk at once, and go on in the next tick as if a thread had done it.
 */
import { Duplex } from 'node:stream';
import zlib from 'node:zlib';
import { codedError } from './system-error.ts';

type Callback = (error: Error | null, result?: Buffer) => void;
type AnyFunction = (...given: unknown[]) => unknown;

/** What a stream of Node.js uses to compress. `writeSync` is the same as `write` on this thread. */
interface Handle {
  write(...given: unknown[]): void;
  writeSync(...given: unknown[]): void;
  init(...given: unknown[]): void;
}

type ZlibStream = { readonly _handle: Handle | null };

const classes = Object.keys(zlib).filter((name) => Object.hasOwn(zlib, `create${name}`));

export function zlibOf(): object {
  const real = zlib as unknown as Readonly<Record<string, AnyFunction>>;
  const streams = classes.flatMap((name) => [
    [name, withoutThreads(real[name]!)],
    [`create${name}`, (...given: unknown[]) => onThisThread(real[`create${name}`]!(...given))],
  ]);
  const calls = Object.keys(zlib)
    .filter((name) => Object.hasOwn(zlib, `${name}Sync`))
    .map((name) => [name, withCallback(real[`${name}Sync`]!)]);
  const passing = Object.getOwnPropertyNames(zlib)
    .filter((name) => typeof real[name] !== 'function' || /Sync$|^crc32$/.test(name))
    .map((name) => [name, real[name]]);
  return Object.fromEntries([...passing, ...streams, ...calls]) as object;
}

const formats: Readonly<Record<string, readonly [compress: string, decompress: string]>> = {
  gzip: ['createGzip', 'createGunzip'],
  deflate: ['createDeflate', 'createInflate'],
  'deflate-raw': ['createDeflateRaw', 'createInflateRaw'],
  brotli: ['createBrotliCompress', 'createBrotliDecompress'],
};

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

/** The same class; programs may call it with and without `new`, or extend it. */
const withoutThreads = (of: AnyFunction): AnyFunction =>
  new Proxy(of, {
    apply: (target, self, given) => onThisThread(Reflect.apply(target, self, given)),
    construct: (target, given, made) =>
      onThisThread(Reflect.construct(target, given, made)) as object,
  });

const withCallback =
  (work: AnyFunction) =>
  (...given: readonly unknown[]): void => {
    const callback = given.at(-1) as Callback;
    let result: Parameters<Callback>;
    try {
      result = [null, work(...given.slice(0, -1)) as Buffer];
    } catch (error) {
      result = [error as Error];
    }
    process.nextTick(callback, ...result);
  };

function onThisThread(stream: unknown): unknown {
  const handle = (stream as ZlibStream)._handle;
  if (handle === null) return stream;
  const written = writtenCallback();
  handle.write = (...given) => {
    handle.writeSync(...given);
    process.nextTick(() => written.call(handle));
  };
  return stream;
}

let known: AnyFunction | undefined;

/** Node.js's own function that is called when a thread has finished; all handles have the same. */
function writtenCallback(): AnyFunction {
  if (known !== undefined) return known;
  const { _handle: sample } = zlib.createGzip() as unknown as ZlibStream;
  const prototype = Object.getPrototypeOf(sample) as Handle;
  const original = Object.getOwnPropertyDescriptor(prototype, 'init')!;
  const init = original.value as Handle['init'];
  prototype.init = function (this: Handle, ...given) {
    known = given.find((each): each is AnyFunction => typeof each === 'function');
    init.apply(this, given);
  };
  try {
    zlib.createGzip().close();
  } finally {
    Object.defineProperty(prototype, 'init', original);
  }
  return known!;
}
