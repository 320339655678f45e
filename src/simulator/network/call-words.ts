/** Requests and replies in a few words. People share reports, so values are left out. */
import { type RequestDescriber, requestDescriber } from '../../network/relay/describe-request.ts';

const startOf = (bytes: Uint8Array): string =>
  Buffer.from(bytes.subarray(0, 80)).toString('latin1');

/** For an unknown protocol, the first word of a text or else the size. */
export const requestWords = (
  bytes: Uint8Array,
  describe: RequestDescriber = requestDescriber(),
): string =>
  describe(bytes) ?? /^[a-z]{2,20}(?=\s)/i.exec(startOf(bytes))?.[0] ?? `${bytes.length} bytes`;

/** The status of HTTP, or a status, an error or a number of Redis. */
export function replyWords(bytes: Uint8Array): string | undefined {
  const [, status, word] = /^HTTP\/1\.\d (\d{3})|^[+:-](-?\w+)[ \r]/.exec(startOf(bytes)) ?? [];
  return status ?? word;
}
