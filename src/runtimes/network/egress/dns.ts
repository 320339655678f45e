/** Just enough of DNS (RFC 1035, section 4.1) to respond to one question with IPv4 addresses. */

const headerBytes = 12;
const nameLengthMax = 253;
const datagramBytesMax = 512;
const recordBytes = 16;
const typeA = 1;
const nameError = 3;

/**
 * Returns undefined for a malformed query. `addressesOf` gets the name in lower case, and returns
 * an empty list if it does not exist. A name that exists has no records of other types.
 */
export function dnsResponse(
  query: Buffer,
  addressesOf: (name: string) => readonly string[],
): Buffer | undefined {
  // Only standard queries with exactly one question are accepted. In the third byte, the upper five
  // bits are the response flag and the opcode, and must be zero.
  if (query.length <= headerBytes) return undefined;
  const isStandardQuery = query[2]! < 8;
  const questionCount = query.readUInt16BE(4);
  if (!isStandardQuery || questionCount !== 1) return undefined;
  // The name is a series of labels, each preceded by its length.
  const labels: string[] = [];
  let offset = headerBytes;
  for (; offset < query.length && query[offset] !== 0; offset += query[offset]! + 1)
    labels.push(query.toString('latin1', offset + 1, offset + 1 + query[offset]!));
  // The question ends with a zero byte, and two bytes each for its type and its class.
  const end = offset + 5;
  if (end > query.length) return undefined;
  const name = labels.join('.').toLowerCase();
  // Names end up in messages, so anything unusual is not passed on.
  const isHostName = name.length <= nameLengthMax && /^\w[\w.-]*$/.test(name);
  const addresses = isHostName ? addressesOf(name) : [];
  // Only a question of type A gets records, and only as many as fit into one datagram.
  const recordsMax =
    query.readUInt16BE(offset + 1) === typeA ? (datagramBytesMax - end) / recordBytes : 0;
  const records = addresses.slice(0, Math.floor(recordsMax));
  // An authoritative response with "recursion available", echoing "recursion desired".
  const flags = [0x84 | (query[2]! & 1), 0x80 | (addresses.length === 0 ? nameError : 0)];
  return Buffer.concat([
    // The header: the query's id, the flags, one question, the records, and no other sections.
    Buffer.of(query[0]!, query[1]!, ...flags, 0, 1, 0, records.length, 0, 0, 0, 0),
    query.subarray(headerBytes, end),
    ...records.map((address) => Buffer.of(...recordStart, ...address.split('.').map(Number))),
  ]);
}

/** A pointer to the question's name, type A, class IN, one second to live, four bytes of data. */
const recordStart = [0xc0, headerBytes, 0, typeA, 0, 1, 0, 0, 0, 1, 0, 4];
