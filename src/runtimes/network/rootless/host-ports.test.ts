import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Address } from '../../../core/seams/system.ts';
import { freePort } from '../../../network/links/free-port.ts';
import { acceptsConnection } from '../../../network/links/probe.ts';
import { HostPorts } from './host-ports.ts';

const host = '127.0.0.1';

test('a port accepts connections only while it is in the set', async () => {
  const address = { host, port: await freePort(host) };
  using ports = new HostPorts((accepted) => accepted.destroy());
  await ports.reserve(address);
  expect(ports.addressOf(address)).toEqual(address);
  for (const isOpen of [false, true, false, true]) {
    await ports.set(host, new Set(isOpen ? [address.port] : []));
    expect(await acceptsConnection(address, 10_000)).toBe(isOpen);
  }
});

test('a port that is taken on this host gets a substitute, which leads to the original', async () => {
  const other = createServer().listen(0, host);
  onTestFinished(() => void other.close());
  await once(other, 'listening');
  const address = { host, port: (other.address() as AddressInfo).port };
  const targets: Address[] = [];
  using ports = new HostPorts((accepted, target) => {
    targets.push(target);
    accepted.destroy();
  });
  expect(await ports.set(host, new Set([address.port]))).toBe(false);
  await ports.reserve(address);
  expect(await ports.set(host, new Set([address.port]))).toBe(true);
  await acceptsConnection(ports.addressOf(address), 10_000);
  await vi.waitFor(() => expect(targets).toEqual([address]), 10_000);
});
