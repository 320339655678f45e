import type { Socket } from 'node:net';
import { Writable } from 'node:stream';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { SessionError } from '../../../../src/core/model/error-registry.ts';
import { Http2Client } from './client.ts';
import { encodeHttp2Frame } from './frames.ts';
import { encodeHeaderBlock, HeaderBlockDecoder } from './hpack.ts';

const seeded = { seed: 1, numRuns: 300 };
const bytes = fc.uint8Array({ maxLength: 40 }).map((array) => Buffer.from(array));
const frame = fc
  .record({ type: fc.nat(10), flags: fc.nat(63), streamId: fc.nat(1), payload: bytes })
  .map(encodeHttp2Frame);

test('whatever a server sends, a request has a response or an unknown outcome', async () => {
  const endsSafely = async (chunks: readonly Buffer[]): Promise<void> => {
    const socket = new Writable({ write: (_chunk, _encoding, done) => done() });
    const client = new Http2Client(socket as Socket);
    const response = client.request(Buffer.alloc(0), Buffer.of(1), AbortSignal.any([]));
    for (const chunk of chunks) socket.emit('data', chunk);
    client.close();
    const outcome = await response.then(
      () => 'response',
      (error: unknown) => (error instanceof SessionError ? error.code : error),
    );
    expect(['response', 'bad-answer', 'connection-lost']).toContain(outcome);
  };
  await fc.assert(fc.asyncProperty(fc.array(fc.oneof(frame, frame, bytes)), endsSafely), seeded);
});

test('headers of any length are decoded as they were encoded', () => {
  const headers = fc.dictionary(fc.string(), fc.string({ maxLength: 300, size: 'max' }), {
    maxKeys: 3,
  });
  const survive = (sent: Record<string, string>): void => {
    expect(new HeaderBlockDecoder().decode(encodeHeaderBlock(sent))).toEqual(
      new Map(Object.entries(sent)),
    );
  };
  fc.assert(fc.property(headers, survive), seeded);
});
