/**
 * The stock client for a Redis primary with replicas. A session asks a Sentinel for the primary, or
 * its own node if there is none, and stays with that primary until a command fails.
 *
 * A Sentinel knows a server by its run id, and a replica shares the replication id of its primary.
 */
import { environmentError } from '../../core/errors.ts';
import { SessionError } from '../../core/model/error-registry.ts';
import type { PassedSetting, SettingCheck } from '../../core/model/read-back.ts';
import type { StockClientSettings } from '../../core/model/stock-clients.ts';
import { withLifetime } from '../lifetime.ts';
import { askEach, findLeading, leaderNamed, listNodes, notJoined } from '../servers.ts';
import {
  type StockStatus,
  type LoadedClient,
  mayServeStaleReads,
  type Server,
  type SettingContext,
  type StockContext,
  type StockClient,
  type StockSession,
} from '../stock-client.ts';
import { redisCalls, redisOffers } from './calls.ts';
import { type Fields, isDisconnectedReplica, openRedis } from './connection.ts';
import { monitoredBy, requireReplicas, sentinelBeside } from './sentinel.ts';
import { checkRedisSetting } from './settings.ts';

export const redisClient: StockClient = {
  probe: 'redis',
  offers: () => redisOffers,
  promises: mayServeStaleReads,
  checksSettings: true,
  load: (settings) => new PrimaryClient(settings),
};

/** What a server or a Sentinel knows. */
interface View {
  readonly isSentinel: boolean;
  readonly isDisconnected: boolean;
  /** The run id or the replication id of the primary. */
  readonly primaryId: string | undefined;
  readonly generation?: number;
  /** The replicas that a Sentinel knows. */
  readonly replicas?: readonly Fields[];
}

class PrimaryClient implements LoadedClient {
  readonly #settings: StockClientSettings;
  readonly #nodesById = new Map<string | undefined, string>();
  /** By a Sentinel's run id and the address at which it knows a server. */
  readonly #runIds = new Map<string, string>();
  #sentinelNodes = new Set<string>();

  constructor(settings: StockClientSettings) {
    this.#settings = settings;
  }

  async setUp(servers: readonly Server[], lifetime: AbortSignal): Promise<void> {
    const beside = servers.flatMap((server) => sentinelBeside(server) ?? []);
    const views = await askEach([...servers, ...beside], lifetime, (server, own) =>
      this.#viewOf(server, own),
    );
    const leaderOf = ({ primaryId }: View) => this.#nodesById.get(primaryId);
    const disconnected = views.filter((view) => view.isDisconnected || !leaderOf(view));
    if (disconnected.length > 0)
      throw new Error(
        notJoined(`no primary of this run is connected to ${listNodes(disconnected)}`),
      );
    const primaries = new Set(views.filter(({ server }) => server.servesClients).map(leaderOf));
    if (primaries.size > 1)
      throw new Error(notJoined(`${[...primaries].join(', ')} are separate primaries`));
    const members = views.filter((view) => primaries.has(leaderOf(view)));
    const sentinels = members.filter(({ isSentinel }) => isSentinel);
    const hasReplicas = members.length - sentinels.length > 1;
    if (hasReplicas)
      for (const { server, replicas } of sentinels) requireReplicas(server, replicas!);
    this.#sentinelNodes = new Set(sentinels.map(({ server }) => server.node));
  }

  async status(server: Server, lifetime: AbortSignal): Promise<StockStatus> {
    const { primaryId, isDisconnected, generation } = await this.#viewOf(server, lifetime);
    if (isDisconnected) return {};
    const leader = this.#nodesById.get(primaryId);
    return { leader, ...(generation !== undefined && { generation }) };
  }

  async connect(home: Server, { servers, lifetime, pad }: StockContext): Promise<StockSession> {
    const primaryId = await withLifetime(lifetime, (own) => this.#primaryIdFor(home, servers, own));
    // A server gets new ids when it restarts or is promoted.
    const hasPrimaryId = async (server: Server, own: AbortSignal): Promise<boolean> => {
      await this.#viewOf(server, own);
      return this.#nodesById.get(primaryId) === server.node;
    };
    const primary = this.#nodesById.has(primaryId)
      ? leaderNamed(servers, this.#nodesById.get(primaryId))
      : await findLeading(servers, lifetime, hasPrimaryId);
    const { send, info } = await openRedis(primary, this.#settings, lifetime);
    if (info['role'] !== 'master') throw new SessionError('no-leader');
    return { ...redisCalls(() => send, pad), node: primary.node };
  }

  checkSetting(
    server: Server,
    setting: PassedSetting,
    { lifetime }: SettingContext,
  ): Promise<SettingCheck> {
    return checkRedisSetting(server, setting, this.#settings, lifetime);
  }

  async #primaryIdFor(
    home: Server,
    servers: readonly Server[],
    lifetime: AbortSignal,
  ): Promise<string | undefined> {
    const sentinels = servers
      .filter(({ node }) => this.#sentinelNodes.has(node))
      .map((server) => sentinelBeside(server) ?? server);
    if (sentinels.length === 0) return (await this.#viewOf(home, lifetime)).primaryId;
    // A client stays with its own Sentinel, so that both sides of a partition have clients.
    const own = sentinels.filter(({ node }) => node === home.node);
    const asked = own.length > 0 ? own : sentinels;
    return (await Promise.any(asked.map((server) => this.#viewOf(server, lifetime)))).primaryId;
  }

  /** Also records the ids of the server. */
  async #viewOf(server: Server, lifetime: AbortSignal): Promise<View> {
    const connection = await openRedis(server, this.#settings, lifetime);
    const { info, mode } = connection;
    if (mode === 'cluster')
      throw environmentError(`${server.node} runs in cluster mode`, "stockClient: 'redis-cluster'");
    if (mode !== 'sentinel') {
      const primaryId = info['master_replid'];
      if (info['run_id']) this.#nodesById.set(info['run_id'], server.node);
      if (info['role'] === 'master') this.#nodesById.set(primaryId, server.node);
      const isDisconnected = isDisconnectedReplica(info);
      return { isSentinel: false, isDisconnected, primaryId };
    }
    const { primary, replicas } = await monitoredBy(connection, this.#settings.masterName);
    // After a failover, a Sentinel shows no run ids until it has asked the servers again.
    const keyOf = ({ ip, port }: Fields): string => `${info['run_id']} ${ip}:${port}`;
    for (const each of [primary, ...replicas])
      if (each['runid']) this.#runIds.set(keyOf(each), each['runid']);
    return {
      isSentinel: true,
      isDisconnected: false,
      primaryId: this.#runIds.get(keyOf(primary)),
      generation: Number(primary['config-epoch']),
      replicas,
    };
  }
}
