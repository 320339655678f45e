import { expect, test } from 'vitest';
import { tapWith } from '../../taps/tap.fixture.ts';

/** The body arrives byte by byte. */
function identityOf(body: string, header = 'Accept: */*') {
  const { tap } = tapWith([], { identifiesCalls: () => true });
  const call = `POST /pay HTTP/1.1\r\n${header}\r\nContent-Length: ${body.length}\r\n\r\n${body}`;
  const chunks = [...Buffer.from(call)].map((byte) => tap.fromSender(Buffer.of(byte)));
  return chunks.at(-1)!.requests[0]!.identity!;
}

const long = ' '.repeat(2000);

test('the digest covers the whole body and the key, and no other header', () => {
  const { digest } = identityOf(`${long}1`);
  expect(identityOf(`${long}1`, 'X-Request-Id: 2')).toEqual({ digest });
  expect(identityOf(`${long}2`).digest).not.toBe(digest);
  expect(identityOf('', 'Idempotency-Key: a')).not.toEqual(identityOf('', 'Idempotency-Key: b'));
});

test.each([
  ['{"idempotencyKey": "a"}', true],
  ['a=1&idempotency_key=b', true],
  ['{"ClientRequestToken":"a"}', true],
  ['{"idempotency_key":null}', undefined],
  ['{"idempotency_key":""}', undefined],
  ['{"amount":1}', undefined],
])('whether %s has an idempotency key: %s', (body, expected) => {
  expect(identityOf(long + body).hasIdempotencyKey).toBe(expected);
});
