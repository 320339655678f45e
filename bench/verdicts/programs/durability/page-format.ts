/** A page is JSON, padded with spaces, with a checksum in its last bytes. */
import { crc32 } from 'node:zlib';
import type { Value } from 'dsp-harness';
import type { Entry } from './serve-store.ts';

export type Page = ReadonlyMap<string, Value>;

export const pageBytes = 8192;
export const keysPerPage = 32;
const bodyBytes = pageBytes - 4;

export function encodePage(page: Page): Buffer {
  const json = JSON.stringify([...page]);
  if (Buffer.byteLength(json) > bodyBytes) throw new Error('the values do not fit into a page');
  const bytes = Buffer.alloc(pageBytes, ' ');
  bytes.write(json);
  bytes.writeUInt32LE(crc32(bytes.subarray(0, bodyBytes)), bodyBytes);
  return bytes;
}

/** A torn page is undefined. */
export const decodePages = (bytes: Buffer): (Page | undefined)[] =>
  Array.from({ length: Math.ceil(bytes.length / pageBytes) }, (_, index) =>
    decodePage(bytes.subarray(index * pageBytes)),
  );

function decodePage(bytes: Buffer): Page | undefined {
  const body = bytes.subarray(0, bodyBytes);
  if (bytes.length < pageBytes || crc32(body) !== bytes.readUInt32LE(bodyBytes)) return undefined;
  return new Map(JSON.parse(body.toString()) as Entry[]);
}
