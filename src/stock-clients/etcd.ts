/** The stock client for etcd: the sessions of the built-in system, at the user's own members. */
import { detectApi, type EtcdApi } from '../../nodes/etcd/channel.ts';
import { callGateway, type GatewayJson, logIn } from '../../nodes/etcd/gateway.ts';
import { askRaftStatus } from '../../nodes/etcd/raft-status.ts';
import { rangeRequestOf } from '../../nodes/etcd/requests.ts';
import { openSession } from '../../nodes/etcd/session.ts';
import { askStateDigest } from '../../nodes/etcd/state-digest.ts';
import { HttpConnection } from '../../nodes/sdk/host/http-connection.ts';
import { environmentError, messageOf } from '../core/errors.ts';
import type { StockClientSettings } from '../core/model/stock-clients.ts';
import { closeWith } from './lifetime.ts';
import { askEach, loginRefused, listNodes, notJoined } from './servers.ts';
import type { LoadedClient, Server, StockClient } from './stock-client.ts';

const registerCalls = ['get', 'put', 'compare-and-set'] as const;
const revisionCalls = ['write-key', 'read-key', 'read-events', 'read-progress'] as const;

export const etcdClient: StockClient = {
  probe: 'etcd',
  // Watches have separate connections, which do not log in.
  offers: ({ password }) => (password ? registerCalls : [...registerCalls, ...revisionCalls]),
  options: {
    'serializable-reads': {
      description: 'whether one member serves a read alone, which may be stale [false]',
      values: ['true', 'false'],
    },
  },
  promises: { deletes: 'true' },
  load,
};

const needsLogin = /user name is empty|authentication failed|permission denied/;

function load({ user = 'root', password }: StockClientSettings): LoadedClient {
  const login = password ? { name: user, password } : undefined;
  const nodesById = new Map<unknown, string>();
  const apisByNode = new Map<string, EtcdApi>();

  /** Logs in only if the server demands it, because a login needs a quorum. */
  async function ask(server: Server, lifetime: AbortSignal, path: string, body: GatewayJson = {}) {
    const connection = await open(server, lifetime);
    try {
      return await callGateway(connection, path, body, lifetime);
    } catch (error) {
      if (login === undefined || !needsLogin.test(messageOf(error))) throw error;
      await logIn(connection, login, lifetime);
      return await callGateway(connection, path, body, lifetime);
    }
  }

  async function describe(server: Server, lifetime: AbortSignal) {
    try {
      const { path, body } = rangeRequestOf('dsp', true);
      await ask(server, lifetime, path, body);
      const { header, members } = await ask(server, lifetime, 'cluster/member/list');
      const memberIds = (members as readonly GatewayJson[]).map((member) => member['ID']);
      return { id: (header as GatewayJson)['member_id'], memberIds };
    } catch (error) {
      throw needsLogin.test(messageOf(error)) ? loginRefused(server, error) : error;
    }
  }

  async function idsFromGateway(server: Server, lifetime: AbortSignal) {
    const { header, leader } = await ask(server, lifetime, 'maintenance/status');
    return { id: (header as GatewayJson)['member_id'], leaderId: leader };
  }

  return {
    async setUp(servers, lifetime) {
      const members = await askEach(servers, lifetime, describe);
      requireOneCluster(members.filter(({ server }) => server.servesClients));
      for (const { id, server } of members) nodesById.set(id, server.node);
      await Promise.all(
        servers.map(async ({ node, address }) => apisByNode.set(node, await detectApi(address))),
      );
    },
    async status(server, lifetime, digest) {
      const connection = await open(server, lifetime);
      const raft = await askRaftStatus(connection, lifetime);
      const { id, leaderId } = raft ?? (await idsFromGateway(server, lifetime));
      // A member that has lost its disk may join again with another id.
      if (!nodesById.has(id)) nodesById.set(id, server.node);
      const leader = nodesById.get(leaderId);
      // A proxy passes each request on to any member.
      if (raft === undefined || nodesById.get(id) !== server.node) return { leader };
      if (digest && login) await logIn(connection, login, lifetime);
      const state = digest && (await askStateDigest(server.address, connection, digest, lifetime));
      return { leader, generation: raft.term, highWaterMark: raft.commitIndex, state };
    },
    async connect({ node, address }, { options, pad, lifetime }) {
      const serializableReads = options['serializable-reads'] === 'true';
      const api = apisByNode.get(node) ?? 'gateway';
      const session = await openSession(address, { api, serializableReads, pad }, login);
      closeWith(lifetime, () => void session.close());
      return session;
    },
  };
}

async function open({ address }: Server, lifetime: AbortSignal): Promise<HttpConnection> {
  const connection = await HttpConnection.open(address, lifetime);
  closeWith(lifetime, () => connection.close());
  return connection;
}

interface Member {
  readonly server: Server;
  readonly id: unknown;
  readonly memberIds: readonly unknown[];
}

/**
 * Ids alone prove nothing. They are hashes of the settings, so separate servers with default
 * settings all have the same member id and the same cluster id.
 */
function requireOneCluster(members: readonly Member[]): void {
  const hint = 'give each member its own --name and peer URL, and all the same --initial-cluster';
  const alone = members.filter(({ memberIds }) => memberIds.length === 1);
  if (members.length > 1 && alone.length > 0) {
    const evidence = `the member list has a single entry at ${listNodes(alone)}`;
    // A cluster that grows by `member add` begins like this, but with only one such member.
    if (alone.length > 1) throw environmentError(notJoined(evidence), hint);
    throw new Error(`${notJoined(evidence)}; ${hint}`);
  }
  for (const { server, memberIds } of members) {
    const missing = members.filter(({ id }) => !memberIds.includes(id));
    if (missing.length > 0)
      throw new Error(notJoined(`the member list of ${server.node} lacks ${listNodes(missing)}`));
  }
}
