/** The ClientHello against real TLS servers. */
import { once } from 'node:events';
import { connect, type AddressInfo } from 'node:net';
import { createServer, type TlsOptions } from 'node:tls';
import { expect, test } from 'vitest';
import { clientHello } from './client-hello.ts';
import { selfSigned } from './certificate.ts';

async function replyOf(options: TlsOptions): Promise<Buffer> {
  await using server = createServer({ ...selfSigned(), ...options }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
  socket.write(clientHello());
  const [reply] = (await once(socket, 'data')) as [Buffer];
  socket.destroy();
  return reply;
}

const alert = 21;
const handshake = 22;
const serverHello = 2;

test.each(['TLSv1.2', 'TLSv1.3'] as const)('a %s server sends its ServerHello', async (version) => {
  const reply = await replyOf({ minVersion: version, maxVersion: version });
  expect([reply[0], reply[5]]).toEqual([handshake, serverHello]);
});

test('a server that shares no cipher with it still replies, with an alert', async () => {
  const reply = await replyOf({ maxVersion: 'TLSv1.2', ciphers: 'ECDHE-ECDSA-AES128-SHA' });
  expect(reply[0]).toBe(alert);
});
