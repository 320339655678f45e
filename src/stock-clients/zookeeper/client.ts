/**
 * The stock client for ZooKeeper: a register is a znode below `/dsp`.
 *
 * By default a write precedes each read. ZooKeeper promises a current value only then: `sync` needs
 * no quorum, so a deposed leader may confirm it ("ZooKeeper Internals", Consistency Guarantees).
 */
import { randomUUID } from 'node:crypto';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { asRead } from '../../core/model/error-registry.ts';
import { fail } from '../../core/seams/client.ts';
import type { Value } from '../../core/seams/system.ts';
import { askEach, clientServers, listNodes, notJoined } from '../servers.ts';
import type {
  KnownLeader,
  Server,
  StockContext,
  StockClient,
  StockSession,
} from '../stock-client.ts';
import { openZooKeeper } from './connection.ts';

export const zookeeperClient: StockClient = {
  probe: 'zookeeper',
  offers: () => ['get', 'put', 'compare-and-set'],
  options: {
    reads: {
      description: 'what precedes a read: nothing, a sync, or a write through a quorum [quorum]',
      values: ['local', 'synced', 'quorum'],
    },
  },
  reportsOnlyItself: true,
  load: () => ({ setUp, status, connect: openSession }),
};

const root = '/dsp';
const pathOf = (key: string): string => `${root}/key-${encodeURIComponent(key)}`;

async function setUp(servers: readonly Server[], lifetime: AbortSignal): Promise<void> {
  const clients = clientServers(servers);
  const marker = randomUUID();
  const writers = await askEach(clients.slice(0, 1), lifetime, async ({ address }, own) => {
    const connection = await openZooKeeper(address, own);
    if (!(await connection.create(root, marker))) await connection.set(root, marker);
    return {};
  });
  const reads = await askEach(clients, lifetime, async ({ address }, own) => {
    const connection = await openZooKeeper(address, own);
    await connection.sync('/');
    return { hasMarker: (await connection.get(root))?.data === marker };
  });
  const missing = reads.filter(({ hasMarker }) => !hasMarker);
  if (missing.length > 0)
    throw new Error(
      notJoined(`a write at ${listNodes(writers)} does not reach ${listNodes(missing)}`),
    );
}

async function status({ node, address }: Server, lifetime: AbortSignal): Promise<KnownLeader> {
  const socket = connect({ host: address.host, port: address.port, signal: lifetime });
  socket.write('srvr');
  const reply = await text(socket);
  if (reply === '') throw new Error('the connection was closed without a reply to srvr');
  if (!/^Mode: (leader|standalone)$/m.test(reply)) return {};
  // The upper half of a transaction id is the leader's epoch.
  const zxid = BigInt(/^Zxid: (0x[\da-f]+)$/m.exec(reply)?.[1] ?? 0);
  return { leader: node, generation: Number(zxid >> 32n) };
}

async function openSession(
  { address }: Server,
  { options: { reads = 'quorum' }, lifetime }: StockContext,
): Promise<StockSession> {
  const connection = await openZooKeeper(address, lifetime);

  async function read(key: string): Promise<{ value: Value; version: number | undefined }> {
    try {
      if (reads === 'quorum') await connection.set(root, '');
      if (reads === 'synced') await connection.sync(pathOf(key));
      const { data = 'null', version } = (await connection.get(pathOf(key))) ?? {};
      return { value: JSON.parse(data) as Value, version };
    } catch (error) {
      throw asRead(error);
    }
  }

  return {
    get: async (key) => (await read(key)).value,
    async put(key, value) {
      const data = JSON.stringify(value);
      if (await connection.set(pathOf(key), data)) return;
      if (!(await connection.create(pathOf(key), data))) throw fail('created by another client');
    },
    async 'compare-and-set'(key, from, to) {
      const { value, version } = await read(key);
      if (value !== from) return false;
      const isWritten =
        version === undefined
          ? await connection.create(pathOf(key), JSON.stringify(to))
          : await connection.set(pathOf(key), JSON.stringify(to), version);
      // False would claim another value, but the other client may have written the same one.
      if (!isWritten) throw fail('changed by another client');
      return true;
    },
    isOpen: connection.isOpen,
  };
}
