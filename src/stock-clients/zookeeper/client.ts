/**
 * The stock client for ZooKeeper: a register is a znode below `/dsp`.
 *
 * By default a write precedes each read. ZooKeeper promises a current value only then: `sync` needs
 * no quorum, so a deposed leader may confirm it ("ZooKeeper Internals", Consistency Guarantees).
 */
import { randomUUID } from 'node:crypto';
import { parseStoredJson } from '../../core/data/padded-value.ts';
import { asRead } from '../../core/model/error-registry.ts';
import { fail } from '../../core/seams/client.ts';
import type { DigestRequest, Value } from '../../core/seams/system.ts';
import { askEach, clientServers, listNodes, notJoined } from '../servers.ts';
import type {
  StockStatus,
  Server,
  StockContext,
  StockClient,
  StockSession,
} from '../stock-client.ts';
import { openZooKeeper } from './connection.ts';
import { checkZooKeeperProperty } from './properties.ts';
import { readStateDigest } from './state-digest.ts';
import { askSrvr } from './status.ts';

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
  checksSettings: true,
  load: () => ({
    setUp,
    status,
    connect: openSession,
    checkSetting: ({ node }, setting, { log }) => checkZooKeeperProperty(node, setting, log),
  }),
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

async function status(
  server: Server,
  lifetime: AbortSignal,
  digest?: DigestRequest,
): Promise<StockStatus> {
  const reported = await askSrvr(server, lifetime);
  if (digest?.isIdle !== true) return reported;
  const connection = await openZooKeeper(server.address, lifetime);
  const state = await readStateDigest(connection, root);
  // The expiry of the session would be a write in the middle of a later step.
  await connection.end().catch(() => {});
  return { ...reported, state };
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
      return { value: parseStoredJson(data) as Value, version };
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
