import { expect, test } from 'vitest';
import { describeFrame } from './describe-frame.ts';
import type { StreamPart } from './stream-part.ts';

const described = (text: string, isLast = false) =>
  describeFrame({ kind: 'bytes', bytes: Buffer.from(text, 'latin1'), isLast } as StreamPart);

test.each([
  ['POST /orders HTTP/1.1\r\ncontent-length: 8\r\n\r\n{"id":7}', 'POST /orders', '{"id":7}'],
  ['GET / HTTP/1.1\r\nhost: n1\r\n\r\n', 'GET /', ''],
  ['HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n4\r\ntrue\r\n0\r\n\r\n', '200 OK', 'true'],
  ['HTTP/1.1 504 Gateway Timeout\r\n\r\nlate', '504 Gateway Timeout', 'late'],
  ['PUT x 7\n', 'bytes', 'PUT x 7'],
  ['\u0000\u0001\u0002', 'bytes', '3 bytes'],
])('%j is shown as %s with %j', (text, kind, shown) => {
  expect(described(text)).toEqual({ kind, text: shown });
});

test('the end of a stream is shown as such', () => {
  expect(described('', true)).toEqual({ kind: 'end', text: '' });
});
