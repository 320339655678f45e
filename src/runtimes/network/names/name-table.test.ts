import { createSocket } from 'node:dgram';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { expect, test } from 'vitest';
import { dnsResponse } from '../egress/dns.ts';
import { NameTable } from './name-table.ts';
import { reverseResponse } from './reverse-dns.ts';

const hosts = [{ host: 'Store.test', ipAddress: '198.18.7.2' }];

test("a withdrawn name has no address, but stays the cluster's", () => {
  let nowMs = 0;
  const table = new NameTable(hosts, () => nowMs);
  table.replace([]);
  expect(table.resolve('store.test')).toEqual([]);
  expect(table.resolve('pay.test')).toBeUndefined();
  nowMs = 40;
  expect(table.state().uses).toEqual([{ name: 'store.test', failures: 1, failedMsAgo: 40 }]);
  table.replace(hosts);
  expect(table.resolve('store.test')).toEqual(['198.18.7.2']);
  expect(table.state().uses).toEqual([{ name: 'store.test', failures: 1 }]);
});

test('confirming a reverse look-up is no use of the name', () => {
  let nowMs = 0;
  const table = new NameTable(hosts, () => nowMs);
  table.nameOf('198.18.7.2');
  table.resolve('store.test');
  expect(table.state().uses).toEqual([]);
  nowMs = 5000;
  table.resolve('store.test');
  expect(table.state().uses).toHaveLength(1);
});

test("a resolver finds the name of a node's address, and of no other", async () => {
  const table = new NameTable(hosts, () => 0);
  await using server = createSocket('udp4');
  server.on('message', (query, { address, port }) => {
    const response = reverseResponse(query, (each) => table.nameOf(each));
    server.send(response ?? dnsResponse(query, () => [])!, port, address);
  });
  await once(server.bind(0, '127.0.0.1'), 'listening');
  const resolver = new Resolver();
  resolver.setServers([`127.0.0.1:${server.address().port}`]);
  expect(await resolver.resolvePtr('2.7.18.198.in-addr.arpa')).toEqual(['Store.test']);
  await expect(resolver.resolvePtr('3.7.18.198.in-addr.arpa')).rejects.toThrow('ENOTFOUND');
  await expect(resolver.resolve4('a')).rejects.toThrow('ENOTFOUND');
});
