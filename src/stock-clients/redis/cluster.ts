/**
 * The stock client for Redis Cluster. A session routes keys by the slot map of its own node. It
 * does not follow `MOVED`: the operation fails, and the next session reads the map again.
 */
import { environmentError, messageOf } from '../../core/errors.ts';
import { SessionError } from '../../core/model/error-registry.ts';
import type { StockClientSettings } from '../../core/model/stock-clients.ts';
import { askEach, leaderNamed, listNodes, notJoined } from '../servers.ts';
import {
  type LoadedClient,
  mayServeStaleReads,
  type Server,
  type StockClient,
} from '../stock-client.ts';
import { redisCalls, redisOffers } from './calls.ts';
import { fieldsOfInfo, isDisconnectedReplica, openRedis, type RedisCommand } from './connection.ts';
import { checkRedisSetting } from './settings.ts';
import { membersIn, ownerOf, hashSlotOf } from './slots.ts';

export const redisClusterClient: StockClient = {
  probe: 'redis',
  offers: () => redisOffers,
  promises: mayServeStaleReads,
  checksSettings: true,
  load,
};

function load(settings: StockClientSettings): LoadedClient {
  const nodesById = new Map<string | undefined, string>();

  /** Also records the id of the server. */
  async function viewOf(server: Server, lifetime: AbortSignal) {
    const { send, info, mode } = await openRedis(server, settings, lifetime);
    if (mode !== 'cluster')
      throw environmentError(
        `${server.node} does not run in cluster mode`,
        "start it with --cluster-enabled yes, or use stockClient: 'redis'",
      );
    const members = membersIn(String(await send('CLUSTER', 'NODES')));
    const { id } = members.find(({ isSelf }) => isSelf)!;
    nodesById.set(id, server.node);
    const state = fieldsOfInfo(await send('CLUSTER', 'INFO'))['cluster_state'];
    return { send, id, members, isHealthy: state === 'ok' && !isDisconnectedReplica(info) };
  }

  return {
    checkSetting: (server, setting, { lifetime }) =>
      checkRedisSetting(server, setting, settings, lifetime),
    async setUp(servers, lifetime) {
      const all = await askEach(servers, lifetime, viewOf);
      const views = all.filter(({ server }) => server.servesClients);
      for (const { server, members } of views) {
        const missing = views.filter(({ id }) => !members.some((member) => member.id === id));
        if (missing.length > 0)
          throw new Error(
            `${notJoined(`${server.node} does not know ${listNodes(missing)}`)}; a job or setUp must run \`redis-cli --cluster create\`, and the members may need --network own`,
          );
        if (members.some(({ id }) => !nodesById.has(id)))
          throw new Error(`${server.node} lists a member that is at no node's client port`);
      }
      const unhealthy = views.filter(({ isHealthy }) => !isHealthy);
      if (unhealthy.length > 0)
        throw new Error(
          `the cluster is down, or a replica is not in sync, at ${listNodes(unhealthy)}`,
        );
    },

    // Each shard has a primary. That of the first slot stands for all.
    async status(server, lifetime) {
      const { members, isHealthy } = await viewOf(server, lifetime);
      const owner = ownerOf(members, 0);
      return owner && isHealthy ? { leader: nodesById.get(owner.id), generation: owner.epoch } : {};
    },

    async connect(home, { servers, lifetime, pad }) {
      const { send, members } = await viewOf(home, lifetime);
      const connections = new Map([[home.node, send]]);
      async function route(key: string): Promise<RedisCommand> {
        const owner = leaderNamed(servers, nodesById.get(ownerOf(members, hashSlotOf(key))?.id));
        if (!connections.has(owner.node)) {
          const opened = await openRedis(owner, settings, lifetime).catch((error: unknown) => {
            throw new SessionError('not-connected', messageOf(error));
          });
          connections.set(owner.node, opened.send);
        }
        return connections.get(owner.node)!;
      }
      // Operations are recorded at the home node. Final reads expect a node to serve every key.
      return redisCalls(route, pad);
    },
  };
}
