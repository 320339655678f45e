/**
 * CRC-32 of a range of bytes. Short ranges are computed here, because the call into zlib would cost
 * more than the checksum itself.
 */
import { crc32 } from 'node:zlib';

const shortBytesMax = 128;

/**
 * The standard lookup table of CRC-32, with one remainder for each byte. It is computed with zlib,
 * which inverts its start value and its result; the start value of all ones and the `~` undo that.
 */
const remainders = Int32Array.from(
  { length: 256 },
  (_, byte) => ~crc32(Uint8Array.of(byte), 0xffff_ffff),
);

export function checksum(bytes: Uint8Array, from: number, to: number): number {
  if (to - from > shortBytesMax) return crc32(bytes.subarray(from, to));
  // The table-driven algorithm: start with all bits set, and invert the result as an unsigned
  // number.
  let sum = -1;
  for (let at = from; at < to; at++) sum = remainders[(sum ^ bytes[at]!) & 0xff]! ^ (sum >>> 8);
  return ~sum >>> 0;
}
