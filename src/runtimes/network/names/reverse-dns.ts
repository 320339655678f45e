/** Responds to the DNS query for the name of an IPv4 address (RFC 1035, section 3.5). */

const headerBytes = 12;
const typePointer = 12;
/** The end of the question: the zone, type PTR and class IN. */
const questionEnd = Buffer.concat([encoded('in-addr.arpa'), Buffer.of(0, typePointer, 0, 1)]);

/** Undefined for any other query, and for an address without a name. */
export function reverseResponse(
  query: Buffer,
  nameOf: (address: string) => string | undefined,
): Buffer | undefined {
  // The labels are the address's four numbers, the last one first.
  const numbers: string[] = [];
  let offset = headerBytes;
  for (; numbers.length < 4 && offset < query.length; offset += query[offset]! + 1)
    numbers.unshift(query.toString('latin1', offset + 1, offset + 1 + query[offset]!));
  const end = offset + questionEnd.length;
  if (!query.subarray(offset, end).equals(questionEnd)) return undefined;
  const name = nameOf(numbers.join('.'));
  if (name === undefined) return undefined;
  const data = encoded(name);
  return Buffer.concat([
    // The query's id, the flags of an authoritative response, one question and one record.
    Buffer.of(query[0]!, query[1]!, 0x84 | (query[2]! & 1), 0x80, 0, 1, 0, 1, 0, 0, 0, 0),
    query.subarray(headerBytes, end),
    // A pointer to the question's name, the type, class IN, one second to live, and the length.
    Buffer.of(0xc0, headerBytes, 0, typePointer, 0, 1, 0, 0, 0, 1, 0, data.length),
    data,
  ]);
}

/** Each label follows its length, and an empty one ends the name. */
function encoded(name: string): Buffer {
  const labels = [...name.split('.'), ''].map((label) => Buffer.from(label, 'latin1'));
  return Buffer.concat(labels.flatMap((label) => [Buffer.of(label.length), label]));
}
