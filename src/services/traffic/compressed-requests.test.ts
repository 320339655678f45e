import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { packedRequest, unpackedRequest } from './compressed-requests.ts';
import { sampleRequest } from './service.fixture.ts';
import { mapSlots } from './slots.ts';

const gzipped = (body: Buffer) => sampleRequest({ headers: [['content-encoding', 'gzip']], body });

test('a value in a compressed body is replaced, and the body is compressed again', () => {
  const request = gzipped(gzipSync('{"id":7}'));
  const sent = packedRequest(mapSlots(unpackedRequest(request), () => '8'));
  expect([sent.headers, String(gunzipSync(sent.body))]).toEqual([request.headers, '{"id":8}']);
});

test.each([
  ['an unchanged', gzipSync('{"id":7}', { level: 0 })],
  ['a damaged', Buffer.from('not gzip')],
])('%s body keeps its bytes', (_, body) => {
  const unchanged = mapSlots(unpackedRequest(gzipped(body)), ({ value }) => value);
  expect(packedRequest(unchanged)).toEqual(gzipped(body));
});
