/** Responds to the DNS query for the name of an IPv4 address (RFC 1035, section 3.5). */
import { queryOf, responseTo } from '../egress/dns.ts';

/** Undefined for any other query, and for an address without a name. */
export function reverseResponse(
  bytes: Buffer,
  nameOf: (address: string) => string | undefined,
): Buffer | undefined {
  const query = queryOf(bytes);
  if (query?.question.type !== 'PTR') return undefined;
  const { name } = query.question;
  // The labels are the address's four numbers, the last one first.
  const numbers = /^([\d.]+)\.in-addr\.arpa$/i.exec(name)?.[1]?.split('.');
  const data = numbers && nameOf(numbers.toReversed().join('.'));
  return data === undefined ? undefined : responseTo(query, [{ type: 'PTR', name, ttl: 1, data }]);
}
