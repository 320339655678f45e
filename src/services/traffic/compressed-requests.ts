/**
 * Unpacks a compressed request, so that its ids, fields and secrets can be read, and packs it again
 * when it is sent. In between, its encoding is kept under another header, which survives edits and
 * regression tests.
 */
import { brotliCompressSync, constants, deflateSync, gzipSync, zstdCompressSync } from 'node:zlib';
import { decompressedBody } from './bodies.ts';
import { type HeaderPair, headerOf, type TrafficRequest } from './messages.ts';
import { textOfBody } from './text-ids.ts';

const deferredEncoding = 'content-encoding-when-sent';

/** Brotli's default quality takes seconds for a megabyte. */
const quickBrotli = { params: { [constants.BROTLI_PARAM_QUALITY]: 4 } };
const compressors = new Map<string, (bytes: Buffer) => Buffer>([
  ['gzip', gzipSync],
  ['x-gzip', gzipSync],
  ['deflate', deflateSync],
  ['br', (bytes) => brotliCompressSync(bytes, quickBrotli)],
  ['zstd', zstdCompressSync],
]);

/** By unpacked body. An unchanged one is sent with its original bytes, which may be signed. */
const originals = new WeakMap<Buffer, Buffer>();

/** A body that is damaged or is not text stays as it is. */
export function unpackedRequest(request: TrafficRequest): TrafficRequest {
  const encoding = headerOf(request, 'content-encoding')?.toLowerCase() ?? '';
  const body = compressors.has(encoding) ? decompressedBody(request.body, encoding) : undefined;
  if (body === undefined || textOfBody(body) === undefined) return request;
  originals.set(body, request.body);
  return { ...request, headers: renamed(request, 'content-encoding', deferredEncoding), body };
}

export function packedRequest(request: TrafficRequest): TrafficRequest {
  const compress = compressors.get(headerOf(request, deferredEncoding)?.toLowerCase() ?? '');
  if (compress === undefined) return request;
  const body = originals.get(request.body) ?? compress(request.body);
  return { ...request, headers: renamed(request, deferredEncoding, 'content-encoding'), body };
}

const renamed = ({ headers }: TrafficRequest, from: string, to: string): HeaderPair[] =>
  headers.map(([name, value]) => [name === from ? to : name, value]);
