/** Responds to a DNS query with the IPv4 addresses of a name. */
import packet, { type Answer, type Packet, type Question } from 'dns-packet';

const nameLengthMax = 253;
const datagramBytesMax = 512;
const nameError = 3;

/**
 * Returns undefined for a malformed query. `addressesOf` gets the name in lower case, and returns
 * an empty list if it does not exist. A name that exists has no records of other types.
 */
export function dnsResponse(
  bytes: Buffer,
  addressesOf: (name: string) => readonly string[],
): Buffer | undefined {
  const query = queryOf(bytes);
  if (query === undefined) return undefined;
  const name = query.question.name.toLowerCase();
  // Names end up in messages, so anything unusual is not passed on.
  const isHostName = name.length <= nameLengthMax && /^\w[\w.-]*$/.test(name);
  const addresses = isHostName ? addressesOf(name) : [];
  const head = responseTo(query, [], addresses.length === 0 ? nameError : 0);
  if (query.question.type !== 'A') return head;
  const records = addresses
    .slice(0, Math.floor((datagramBytesMax - head.length) / recordBytes))
    .map((address) => Buffer.of(...recordStart, ...address.split('.').map(Number)));
  head.writeUInt16BE(records.length, answerCountOffset);
  return Buffer.concat([head, ...records]);
}

/**
 * A pointer to the question's name, type A, class IN, one second to live, four bytes of data.
 * dns-packet would repeat the name in each record, so that only 10 addresses of
 * `raft.default.svc.cluster.local` would fit in a datagram, instead of 29.
 */
const recordStart = [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 1, 0, 4];
const recordBytes = recordStart.length + 4;
const answerCountOffset = 6;

interface Query extends Packet {
  readonly question: Question;
}

/** Undefined for anything but a standard query with exactly one question. */
export function queryOf(bytes: Buffer): Query | undefined {
  try {
    const message = packet.decode(bytes);
    const { type, flags = 0, questions = [] } = message;
    const isStandard = type === 'query' && (flags & opcodeBits) === 0;
    return isStandard && questions.length === 1
      ? { ...message, question: questions[0]! }
      : undefined;
  } catch {
    return undefined;
  }
}

const opcodeBits = 0x7800;

/** An authoritative response with "recursion available", which echoes "recursion desired". */
export function responseTo(
  { id, flags = 0, question }: Query,
  answers: Answer[],
  code = 0,
): Buffer {
  const { AUTHORITATIVE_ANSWER, RECURSION_AVAILABLE, RECURSION_DESIRED } = packet;
  return packet.encode({
    id,
    type: 'response',
    flags: AUTHORITATIVE_ANSWER | RECURSION_AVAILABLE | (flags & RECURSION_DESIRED) | code,
    questions: [question],
    answers,
  });
}
