import { once } from 'node:events';
import { createServer } from 'node:net';
import { describe, expect, test } from 'vitest';
import type { Address } from '../../core/seams/system.ts';
import { freeAddresses, freeHosts } from './loopback.ts';

test('addresses of one run are all different and can be listened on', async () => {
  const addresses = await freeAddresses(40);
  expect(new Set(addresses.map(({ host, port }) => `${host}:${port}`)).size).toBe(40);
  await using _server = await listenAt(addresses[7]!);
});

test('addresses of a second run avoid those that the first is using', async () => {
  const first = await freeAddresses(1);
  await using _server = await listenAt(first[0]!);
  expect(await freeAddresses(3)).not.toContainEqual(first[0]);
});

test.runIf(process.platform === 'linux')(
  'two runs of one controller get different hosts',
  async () => {
    const first = await freeAddresses(3);
    const second = await freeAddresses(3);
    expect(second[0]!.host).not.toBe(first[0]!.host);
  },
);

describe.runIf(process.platform === 'linux')('hosts of a run', () => {
  test('are all different, loopback, and have all their ports free', async () => {
    const hosts = await freeHosts(31, [2379, 2380]);
    expect(new Set(hosts).size).toBe(31);
    for (const host of hosts) expect(host).toMatch(/^127\.(12[89]|1[3-9]\d|2[0-4]\d|25[0-4])\./);
    await using listening = new AsyncDisposableStack();
    for (const host of hosts.slice(0, 3))
      for (const port of [2379, 2380]) listening.use(await listenAt({ host, port }));
  });

  test('of two runs of one controller do not overlap', async () => {
    const first = await freeHosts(31, [2379]);
    const second = await freeHosts(31, [2379]);
    expect(first.filter((host) => second.includes(host))).toEqual([]);
  });

  test('are skipped if one of their ports is taken', async () => {
    const [there] = await freeHosts(1, [2379]);
    // The first hosts of consecutive runs are always 256 addresses apart.
    const next = hostAfter(there!, 256);
    await using _taken = await listenAt({ host: next, port: 2380 });
    const [found] = await freeHosts(1, [2379, 2380]);
    expect([there, next]).not.toContain(found);
  });

  test.each([
    ['one port is taken everywhere: it is named', [2380], 'port 2380 is in use'],
    ['every address lacks another port: all are named', [2379, 2380], 'the ports 2379, 2380 free'],
  ])('are not found if %s', async (_, ports, message) => {
    const [there] = await freeHosts(1, [2379]);
    await using taken = new AsyncDisposableStack();
    for (let next = 1; next <= 64; next++) {
      const port = ports[next % ports.length]!;
      taken.use(await listenAt({ host: hostAfter(there!, next * 256), port }));
    }
    await expect(freeHosts(1, [2379, 2380])).rejects.toMatchObject({
      code: 'environment',
      message: expect.stringContaining(message) as string,
    });
  });
});

async function listenAt(address: Address): Promise<AsyncDisposable> {
  const server = createServer().listen(address);
  await once(server, 'listening');
  return {
    async [Symbol.asyncDispose]() {
      server.close();
      await once(server, 'close');
    },
  };
}

/** The host that is `steps` further on, in the range from 127.128 to 127.254. */
function hostAfter(host: string, steps: number): string {
  const [, a, b, c] = host.split('.').map(Number) as [number, number, number, number];
  const place = ((a - 128) * 65_536 + b * 256 + c + steps) % (127 * 65_536);
  return `127.${128 + (place >>> 16)}.${(place >>> 8) & 255}.${place & 255}`;
}
