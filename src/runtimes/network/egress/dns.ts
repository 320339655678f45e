/** Just enough of DNS (RFC 1035, section 4.1) to answer one question with IPv4 addresses. */

const headerBytes = 12;
const nameLengthMax = 253;
const datagramBytesMax = 512;
const recordBytes = 16;
const typeA = 1;
const nameError = 3;

/**
 * Undefined for a malformed query. `addressesOf` gets the name in lower case, and returns none
 * if it does not exist. A name that exists has no records of other types.
 */
export function dnsResponse(
  query: Buffer,
  addressesOf: (name: string) => readonly string[],
): Buffer | undefined {
  if (query.length <= headerBytes || query[2]! >= 8 || query.readUInt16BE(4) !== 1)
    return undefined;
  const labels: string[] = [];
  let at = headerBytes;
  for (; at < query.length && query[at] !== 0; at += query[at]! + 1)
    labels.push(query.toString('latin1', at + 1, at + 1 + query[at]!));
  const end = at + 5;
  if (end > query.length) return undefined;
  const name = labels.join('.').toLowerCase();
  // Names end up in messages, so anything unusual is not passed on.
  const isHostName = name.length <= nameLengthMax && /^\w[\w.-]*$/.test(name);
  const addresses = isHostName ? addressesOf(name) : [];
  const room = query.readUInt16BE(at + 1) === typeA ? (datagramBytesMax - end) / recordBytes : 0;
  const records = addresses.slice(0, Math.floor(room));
  const flags = [0x84 | (query[2]! & 1), 0x80 | (addresses.length === 0 ? nameError : 0)];
  return Buffer.concat([
    Buffer.of(query[0]!, query[1]!, ...flags, 0, 1, 0, records.length, 0, 0, 0, 0),
    query.subarray(headerBytes, end),
    ...records.map((address) => Buffer.of(...recordStart, ...address.split('.').map(Number))),
  ]);
}

/** A pointer to the question's name, type A, class IN, 60 seconds to live, four bytes of data. */
const recordStart = [0xc0, headerBytes, 0, typeA, 0, 1, 0, 0, 0, 60, 0, 4];
