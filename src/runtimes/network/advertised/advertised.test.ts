import dns from 'node:dns';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { deploymentOf } from '../../../../test/support/deployment.ts';
import { asUserCode } from '../../../core/host/user-code.ts';
import { systemFrom } from '../../../config/definitions/system.ts';
import { topologyOf } from '../../../core/model/topology.ts';
import { wrapNameLookUps } from '../../../core/host/name-look-ups.ts';
import { directoryOf } from './directory.ts';
import { redirectUserCode } from './redirect.ts';

const store = {
  command: ['serve'],
  count: ['a', 'b'],
  ports: { client: 8001, peers: [9000] },
  members: { b: { ports: { client: 8002 }, aliases: ['Store-B'] } },
};

/** The link to `b` is at this address. */
const directoryWith = (host: string, port: number, outside: string[] = []) =>
  directoryOf(deploymentOf({ store }, { outside }), {
    client: (node) => ({
      ...(node === 'b' ? { host, port } : { host: '127.0.0.9', port: 8001 }),
      others: {},
    }),
    advertised: (node) => (node === 'b' ? '203.0.113.2' : '203.0.113.1'),
  });

describe('the directory', () => {
  const link = { host: '127.0.0.1', port: 40_002 };
  const directory = directoryWith(link.host, link.port);

  test.for(['b', 'store-b.', 'store', '203.0.113.2', 'localhost', '127.0.0.1', '::1'])(
    "leads %s at a node's client port to its link",
    (host) => expect(directory.route({ host, port: 8002 })).toEqual(link),
  );

  test('leaves other hosts, shared ports and allowed addresses alone', () => {
    expect(directory.route({ host: 'c', port: 8002 })).toBeUndefined();
    expect(directory.route({ host: 'localhost', port: 9000 })).toBeUndefined();
    const allowing = directoryWith(link.host, link.port, ['localhost:8002']);
    expect(allowing.route({ host: '127.0.0.1', port: 8002 })).toBeUndefined();
  });

  test('keeps another port only if the link has an address of its own', () => {
    expect(directory.route({ host: 'a', port: 9000 })).toEqual({ host: '127.0.0.9', port: 9000 });
    expect(directory.route({ host: 'b', port: 9000 })).toBeInstanceOf(Error);
  });
});

test('a port that a Compose member publishes leads to its link', () => {
  const folder = 'bench/verdicts/programs/quorum';
  const system = systemFrom('config', 'store', { compose: 'one-port.yaml' }, undefined, folder);
  const topology = topologyOf({ nodes: 3, roles: system.plannedRoles });
  const directory = directoryOf(
    { system, topology },
    { client: (node) => ({ host: `link-to-${node}`, port: 8080, others: {} }) },
  );
  expect(directory.route({ host: 'localhost', port: 8002 })).toEqual({
    host: 'link-to-node2',
    port: 8080,
  });
  expect(directory.route({ host: 'localhost', port: 8080 })).toBeUndefined();
});

const asUser = <T>(work: () => T): T => asUserCode(() => {}, work);

describe('user code', () => {
  test('reaches a node by its name, also after its own look-up', async () => {
    await using server = createServer((socket) => socket.end('b')).listen(0, '127.0.0.1');
    await once(server, 'listening');
    using _ = redirectUserCode(directoryWith('127.0.0.1', (server.address() as AddressInfo).port));
    await asUser(async () => {
      const { address } = await promisify(dns.lookup)('b');
      expect(await dns.promises.lookup('b', { all: true })).toEqual([{ address, family: 4 }]);
      expect(await text(connect({ host: address, port: 8002 }))).toBe('b');
      expect(await text(new Socket().connect(8002, 'store-b'))).toBe('b');
      await expect(text(connect(9000, 'b'))).rejects.toThrow('add 9000 to ports.others');
    });
  });

  test("is redirected only during the run, and dsp's own code never", async () => {
    // A driver keeps the function that it finds before the run.
    wrapNameLookUps();
    const { lookup } = dns.promises;
    const resolved = async () => (await lookup('127.0.0.1')).address;
    {
      using _ = redirectUserCode({ resolve: () => '127.0.0.2', route: () => undefined });
      expect(await asUser(resolved)).toBe('127.0.0.2');
      expect(await resolved()).toBe('127.0.0.1');
    }
    expect(await asUser(resolved)).toBe('127.0.0.1');
  });
});
