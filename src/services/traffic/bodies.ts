/** Collects and decompresses the bodies of HTTP messages, within one limit. */
import { brotliDecompressSync, inflateRawSync, unzipSync, zstdDecompressSync } from 'node:zlib';
import { keptResponseHeaders } from './kept-headers.ts';
import { type HeaderPair, headerOf, type TrafficResponse } from './messages.ts';

export const trafficBodyMegabytesMax = 32;
export const trafficBodyBytesMax = trafficBodyMegabytesMax * 2 ** 20;

/** Keeps the chunks of a response's body, and forgets them once they exceed the limit. */
export class ResponseCollector {
  readonly #status: number;
  readonly #headers: readonly HeaderPair[];
  #chunks: Buffer[] = [];
  #length = 0;

  constructor(status: number, headers: readonly HeaderPair[]) {
    this.#status = status;
    this.#headers = headers;
  }

  get isOverLimit(): boolean {
    return this.#length > trafficBodyBytesMax;
  }

  add(chunk: Buffer): void {
    this.#length += chunk.length;
    if (this.isOverLimit) this.#chunks = [];
    else this.#chunks.push(chunk);
  }

  /** A body that is too large or cannot be decompressed is left out: the status still counts. */
  response(): TrafficResponse {
    const encodings = headerOf({ headers: this.#headers }, 'content-encoding') ?? '';
    const body = decompressedBody(Buffer.concat(this.#chunks), encodings) ?? Buffer.alloc(0);
    return { status: this.#status, headers: keptResponseHeaders(this.#headers), body };
  }
}

/** `encodings` is a `Content-Encoding`. Undefined if the body is damaged or exceeds the limit. */
export function decompressedBody(body: Buffer, encodings: string): Buffer | undefined {
  try {
    const inOrder = encodings.toLowerCase().split(',');
    return inOrder.reduceRight((bytes, encoding) => decoded(bytes, encoding.trim()), body);
  } catch {
    return undefined;
  }
}

function decoded(bytes: Buffer, encoding: string): Buffer {
  const options = { maxOutputLength: trafficBodyBytesMax };
  if (encoding === 'br') return brotliDecompressSync(bytes, options);
  if (encoding === 'zstd') return zstdDecompressSync(bytes, options);
  // Some servers send `deflate` without the zlib header, whose low four bits are 8.
  if (encoding === 'deflate' && ((bytes[0] ?? 0) & 0xf) !== 8)
    return inflateRawSync(bytes, options);
  return /^((x-)?gzip|deflate)$/.test(encoding) ? unzipSync(bytes, options) : bytes;
}
