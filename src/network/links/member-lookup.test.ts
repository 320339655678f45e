import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { memberLookup } from './member-lookup.ts';

const server = createServer((socket) => socket.destroy());
const nodes = { n2: { host: '127.0.0.1', port: 1, others: {} } };
beforeEach(() => once(server.listen(0, '127.0.0.1'), 'listening'));
afterEach(() => void server.close());

const connectTo = async (host: string, autoSelectFamily: boolean): Promise<string | undefined> => {
  const { port } = server.address() as AddressInfo;
  const socket = connect({ host, port, autoSelectFamily, lookup: memberLookup(nodes) });
  await once(socket, 'connect');
  const { remoteAddress } = socket;
  socket.destroy();
  return remoteAddress;
};

describe('a connection', () => {
  // In the first case, Node asks for all addresses of a name.
  test.each([true, false])('reaches a member by its name (family chosen: %s)', async (chosen) => {
    expect(await connectTo('n2', chosen)).toBe('127.0.0.1');
  });

  test('reaches any other host as usual', async () => {
    expect(await connectTo('localhost', true)).toMatch(/127\.0\.0\.1$/);
  });
});
