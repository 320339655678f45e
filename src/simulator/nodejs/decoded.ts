/** Decompresses a response body according to its `content-encoding`, as `fetch` does. */
import type { IncomingMessage } from 'node:http';
import { pipeline, type Readable, type Transform } from 'node:stream';
import type Zlib from 'node:zlib';
import { constants } from 'node:zlib';
import { zlibWithoutThreads } from './zlib.ts';

const zlib = zlibWithoutThreads() as typeof Zlib;

/** A truncated body still yields the bytes that it has. */
const lenient = { flush: constants.Z_SYNC_FLUSH, finishFlush: constants.Z_SYNC_FLUSH };

const decoders: Readonly<Record<string, () => Transform>> = {
  gzip: () => zlib.createGunzip(lenient),
  'x-gzip': () => zlib.createGunzip(lenient),
  deflate: () => zlib.createInflate(lenient),
  br: () => zlib.createBrotliDecompress(),
  zstd: () => zlib.createZstdDecompress(),
};

export function decodeBody(message: IncomingMessage): Readable {
  const encodings = message.headers['content-encoding'];
  if (encodings === undefined) return message;
  const names = encodings.split(',').map((name) => name.trim().toLowerCase());
  if (!names.every((name) => Object.hasOwn(decoders, name))) return message;
  // Encodings are listed in the order of their application, so they are undone in reverse.
  const streams = names.toReversed().map((name) => decoders[name]!());
  // An error reaches the reader through the last stream.
  return pipeline([message, ...streams], () => undefined) as unknown as Readable;
}
