import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { dnsResponse } from './dns.ts';
import { OutsideNames } from './names.ts';
import { egressPolicy } from './policy.ts';
import { Tunnel } from './tunnel.ts';

const query = Buffer.from(
  '\x12\x34\x01\0\0\x01\0\0\0\0\0\0\x03Pay\x04test\0\0\x01\0\x01',
  'latin1',
);

test('a DNS query gets the address of a known name, and NXDOMAIN for another', () => {
  const response = dnsResponse(query, (name) => (name === 'pay.test' ? ['240.0.7.1'] : []));
  expect([...response!.subarray(-4)]).toEqual([240, 0, 7, 1]);
  expect(dnsResponse(query, () => [])![3]! & 15).toBe(3);
});

test('a name of many nodes gets as many addresses as fit in a datagram', () => {
  const responseFor = (length: number): Buffer =>
    dnsResponse(query, () => Array.from({ length }, (_, i) => `198.18.0.${i}`))!;
  expect(responseFor(3).readUInt16BE(6)).toBe(3);
  expect([responseFor(99).readUInt16BE(6), responseFor(99).length]).toEqual([30, 506]);
});

test('a damaged DNS query neither throws nor yields an unprintable name', async () => {
  const edits = fc.array(fc.tuple(fc.nat(query.length - 1), fc.nat(255)), { maxLength: 3 });
  const property = fc.property(edits, fc.nat(2 * query.length), (changes, length) => {
    const damaged = Buffer.from(query);
    for (const [index, byte] of changes) damaged[index] = byte;
    dnsResponse(damaged.subarray(0, length), (name) => {
      expect(name).toMatch(/^[\w.-]+$/);
      return ['240.0.0.1'];
    });
  });
  await fc.assert(property, { numRuns: 2000 });
});

test('unknown names are recorded, and only those with a dot get a placeholder', () => {
  const names = new OutsideNames(['pay.test'], 'laptop');
  for (const name of ['db', 'laptop']) expect(names.resolve(name)).toBeUndefined();
  for (const name of ['pay.test', 'mail.test'])
    expect(names.nameOf(names.resolve(name)!)).toBe(name);
  expect([...names.unknown]).toEqual(['db', 'mail.test']);
});

test('look-ups that resolvers derive from the name of a peer fail, and are not recorded', () => {
  const names = new OutsideNames([], 'n1.raft.test', ['n2']);
  const derived = ['_grpclb._tcp.n2', '_grpc_config.n2.raft.test', '_raft._tcp.n2', 'n2.raft.test'];
  for (const name of [...derived, '2.0.18.198.in-addr.arpa'])
    expect(names.resolve(name)).toBeUndefined();
  const outside = ['_mongodb._tcp.db.test', 'n2.pay.test'];
  for (const name of outside) names.resolve(name);
  expect([...names.unknown]).toEqual(outside);
});

test('localhost leads to the host, except at a port of the node itself', () => {
  const boundary = { subnet: '198.18.0.0/24', hostAddress: '198.18.0.253' };
  const diverted = (own: number): string[] =>
    egressPolicy([{ host: 'localhost', port: 5432 }], boundary, [own]).routes.map(
      ({ address }) => address,
    );
  expect(diverted(3000)).toContain('127.0.0.1');
  expect(diverted(5432)).toEqual(['240.0.0.1', boundary.hostAddress]);
});

const dial = (server: Server): Socket =>
  connect((server.address() as AddressInfo).port, '127.0.0.1');

async function throughTunnel(sent: Buffer, serve: (socket: Socket) => void): Promise<Buffer> {
  await using target = createServer({ allowHalfOpen: true }, serve);
  await using entry = createServer((socket) => {
    near.join(1, socket);
    far.join(1, dial(target));
  });
  using near: Tunnel = new Tunnel((message) => setImmediate(() => far.receive(message)));
  using far: Tunnel = new Tunnel((message) => setImmediate(() => near.receive(message)));
  for (const server of [target, entry]) await once(server.listen(0, '127.0.0.1'), 'listening');
  return await buffer(dial(entry).end(sent));
}

test('a tunnel carries data in both directions past a half-close, and a reset', async () => {
  const sent = randomBytes(2 ** 21);
  expect(sent.equals(await throughTunnel(sent, (socket) => socket.pipe(socket)))).toBe(true);
  const reset = throughTunnel(sent, (socket) =>
    socket.once('data', () => socket.resetAndDestroy()),
  );
  await expect(reset).rejects.toThrow(/ECONNRESET|EPIPE/);
});
