/** The format of all logs. A record is a length, a checksum, and a body of JSON. */
import { crc32 } from 'node:zlib';

const headerBytes = 8;

interface DecodedLog<Item> {
  readonly records: Item[];
  /** What follows the last valid record. */
  readonly tail: 'nothing' | 'zeros' | 'torn';
}

export function encodeRecord(record: unknown): Buffer {
  const body = Buffer.from(JSON.stringify(record));
  const header = Buffer.alloc(headerBytes);
  header.writeUInt32LE(body.length, 0);
  header.writeUInt32LE(crc32(body), 4);
  return Buffer.concat([header, body]);
}

/** Each append is synced before the next, so a crash can damage only the last record. */
export function decodeRecords<Item>(bytes: Buffer): DecodedLog<Item> {
  const records: Item[] = [];
  let rest = bytes;
  while (rest.length >= headerBytes) {
    const length = rest.readUInt32LE(0);
    // The checksum of an empty body is 0, so zeros would pass the check below.
    if (length === 0) return { records, tail: 'zeros' };
    const body = rest.subarray(headerBytes, headerBytes + length);
    if (body.length < length || crc32(body) !== rest.readUInt32LE(4)) break;
    records.push(JSON.parse(body.toString()) as Item);
    rest = rest.subarray(headerBytes + length);
  }
  return { records, tail: rest.length === 0 ? 'nothing' : 'torn' };
}
