/** The stock client for etcd: the sessions of the built-in system, at the user's own members. */
import { detectApi, type EtcdApi, hasGateway, openEtcdChannel } from '../../nodes/etcd/channel.ts';
import type { GatewayJson } from '../../nodes/etcd/gateway.ts';
import { askRaftStatus, type RaftStatus } from '../../nodes/etcd/raft-status.ts';
import { rangeRequestOf, type UnaryRequest } from '../../nodes/etcd/requests.ts';
import { openSession } from '../../nodes/etcd/session.ts';
import { askStateDigest } from '../../nodes/etcd/state-digest.ts';
import { HttpConnection } from '../../nodes/sdk/host/http-connection.ts';
import { environmentError, messageOf } from '../core/errors.ts';
import type { StockClientSettings } from '../core/model/stock-clients.ts';
import { checkEtcdVariable } from './etcd-variables.ts';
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
  checksSettings: true,
  load,
};

const needsLogin = /user name is empty|authentication failed|permission denied/;

interface Apis {
  readonly api: EtcdApi;
  readonly watchApi: EtcdApi;
}

function load({ user = 'root', password }: StockClientSettings): LoadedClient {
  const login = password ? { name: user, password } : undefined;
  const nodesById = new Map<unknown, string>();
  const apisByNode = new Map<string, Apis>();

  /** Logs in only if the server demands it, because a login needs a quorum. */
  async function ask(
    { node, address }: Server,
    lifetime: AbortSignal,
    request: UnaryRequest,
  ): Promise<GatewayJson> {
    const api = apisByNode.get(node)?.api ?? (await detectApi(address));
    const askAs = async (identity: typeof login): Promise<GatewayJson> => {
      const channel = await openEtcdChannel(api, address, identity, lifetime);
      closeWith(lifetime, () => channel.connection.close());
      return await channel.ask(request, lifetime);
    };
    try {
      return await askAs(undefined);
    } catch (error) {
      if (login === undefined || !needsLogin.test(messageOf(error))) throw error;
      return await askAs(login);
    }
  }

  async function describe(server: Server, lifetime: AbortSignal) {
    try {
      await ask(server, lifetime, rangeRequestOf('dsp', true));
      const { header, members } = await ask(server, lifetime, listMembers);
      const memberIds = (members as readonly GatewayJson[]).map((member) => member['ID']);
      const apis: Apis = {
        api: await detectApi(server.address),
        watchApi: (await hasGateway(server.address, lifetime)) ? 'gateway' : 'grpc',
      };
      return { id: (header as GatewayJson)['member_id'], memberIds, apis };
    } catch (error) {
      throw needsLogin.test(messageOf(error)) ? loginRefused(server, error) : error;
    }
  }

  async function idsFromApi(server: Server, lifetime: AbortSignal) {
    const { header, leader } = await ask(server, lifetime, readStatus);
    return { id: (header as GatewayJson)['member_id'], leaderId: leader };
  }

  return {
    async setUp(servers, lifetime) {
      const members = await askEach(servers, lifetime, describe);
      requireOneCluster(members.filter(({ server }) => server.servesClients));
      for (const { id, server, apis } of members) {
        nodesById.set(id, server.node);
        apisByNode.set(server.node, apis);
      }
    },
    async status(server, lifetime, digest) {
      const raft = await raftStatusOf(server, lifetime);
      const { id, leaderId } = raft ?? (await idsFromApi(server, lifetime));
      // A member that has lost its disk may join again with another id.
      if (!nodesById.has(id)) nodesById.set(id, server.node);
      const leader = nodesById.get(leaderId);
      // A proxy passes each request on to any member.
      if (raft === undefined || nodesById.get(id) !== server.node) return { leader };
      const state = digest && (await askStateDigest(server.address, digest, lifetime, login));
      return { leader, generation: raft.term, highWaterMark: raft.commitIndex, state };
    },
    async connect({ node, address }, { options, pad, lifetime }) {
      const serializableReads = options['serializable-reads'] === 'true';
      const apis = apisByNode.get(node) ?? { api: await detectApi(address) };
      const session = await openSession(address, { ...apis, serializableReads, pad }, login);
      closeWith(lifetime, () => void session.close());
      return session;
    },
    checkSetting: ({ node }, setting, { log }) => checkEtcdVariable(node, setting, log),
  };
}

const listMembers: UnaryRequest = { path: 'cluster/member/list', body: {} };
const readStatus: UnaryRequest = { path: 'maintenance/status', body: {} };

/** Undefined for a proxy, and at a port that speaks only gRPC. */
async function raftStatusOf(
  { address }: Server,
  lifetime: AbortSignal,
): Promise<RaftStatus | undefined> {
  const connection = await HttpConnection.open(address, lifetime);
  closeWith(lifetime, () => connection.close());
  return await askRaftStatus(connection, lifetime).catch(() => undefined);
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
