/**
 * The stock client for Kafka. Like a producer, a session asks its own node who leads the partition,
 * and connects there. The topic inherits the brokers' settings, such as `min.insync.replicas`.
 */
import { messageOf } from '../../core/errors.ts';
import type { StockClientSettings } from '../../core/model/stock-clients.ts';
import { closeWith, withLifetime } from '../lifetime.ts';
import { askEach, leaderNamed, listNodes, notJoined, replicasDefault } from '../servers.ts';
import {
  type StockStatus,
  type LoadedClient,
  mayServeStaleReads,
  type Server,
  type StockClient,
} from '../stock-client.ts';
import { brokerErrorOf, despiteErrors, importKafka, type KafkaConnection } from './driver.ts';
import { kafkaSession, topic } from './session.ts';

export const kafkaClient: StockClient = {
  probe: 'kafka',
  offers: () => ['add-to-set', 'read-set', 'append-to-log', 'read-log'],
  // Each new session fetches the whole partition.
  paddedBytesMax: 2000,
  options: {
    acks: {
      description: 'who has a record when it is acknowledged: its leader (1), or all in sync [all]',
      values: ['1', 'all'],
    },
  },
  promises: mayServeStaleReads,
  load,
};

const brokerResource = 4;
const createMsMax = 10_000;

async function load(settings: StockClientSettings, folder: string): Promise<LoadedClient> {
  const driver = await importKafka(folder);
  const { Connection, metadataV7, describeConfigsV2, createTopicsV3 } = driver;
  const { user: username, password, mechanism = 'PLAIN' } = settings;
  const login = username === undefined ? {} : { sasl: { mechanism, username, password } };
  /** By `CLUSTER ID/BROKER ID`. */
  const nodesById = new Map<string, string>();

  async function open({ address }: Server, lifetime: AbortSignal): Promise<KafkaConnection> {
    const connection = new Connection('dsp', login);
    connection.on('error', () => {}); // An error also rejects the request that it concerns.
    closeWith(lifetime, () => void connection.close());
    await connection.connect(address.host, address.port);
    return connection;
  }

  /** No request returns a broker's id, but it describes the settings of no broker but itself. */
  async function identify(server: Server, lifetime: AbortSignal) {
    const connection = await open(server, lifetime);
    const { clusterId, brokers } = await metadataV7.api.async(connection, [], false);
    const resources = brokers.map(({ nodeId }) => ({
      resourceType: brokerResource,
      resourceName: String(nodeId),
      configurationKeys: ['broker.id'],
    }));
    const { results } = await despiteErrors(describeConfigsV2.api.async(connection, resources));
    const own = results.filter(({ errorCode }) => errorCode === 0);
    if (own.length !== 1)
      throw new Error('it is not a registered broker, or does not allow DescribeConfigs');
    const brokerIds = brokers.map(({ nodeId }) => `${clusterId}/${nodeId}`);
    return { id: `${clusterId}/${own[0]!.resourceName}`, brokerIds };
  }

  async function createTopic(connection: KafkaConnection, replicationFactor: number) {
    const wanted = {
      name: topic,
      numPartitions: 1,
      replicationFactor,
      assignments: [],
      configs: [],
    };
    await createTopicsV3.api.async(connection, [wanted], createMsMax, false).catch((error) => {
      const reason = brokerErrorOf(error) ?? messageOf(error);
      // With ZooKeeper, only the controller creates topics. So every broker is asked in turn.
      if (reason !== 'TOPIC_ALREADY_EXISTS' && reason !== 'NOT_CONTROLLER')
        throw new Error(`cannot create a topic with ${replicationFactor} replicas: ${reason}`);
    });
  }

  async function leadershipAt(connection: KafkaConnection): Promise<StockStatus> {
    const metadata = await despiteErrors(metadataV7.api.async(connection, [topic], false));
    const { leaderId, leaderEpoch } = metadata.topics[0]?.partitions[0] ?? {};
    const leader = nodesById.get(`${metadata.clusterId}/${leaderId}`);
    return { leader, ...(leaderEpoch !== undefined && { generation: leaderEpoch }) };
  }

  const status = async (server: Server, lifetime: AbortSignal): Promise<StockStatus> =>
    await leadershipAt(await open(server, lifetime));

  return {
    async setUp(servers, lifetime) {
      const brokers = brokersOfOneCluster(await askEach(servers, lifetime, identify));
      const replicas = settings.replicas ?? replicasDefault(brokers.length);
      for (const { id, server } of brokers) {
        nodesById.set(id, server.node);
        await createTopic(await open(server, lifetime), replicas);
      }
      const { leader } = await status(brokers[0]!.server, lifetime);
      if (leader === undefined) throw new Error(`the topic ${topic} has no leader`);
    },
    status,
    async connect(home, { servers, options, lifetime, pad }) {
      const { leader } = await withLifetime(lifetime, (own) => status(home, own));
      const connection = await open(leaderNamed(servers, leader), lifetime);
      // This also shows that there is a broker behind the link, before any write is sent.
      const { generation: leaderEpoch = 0 } = await leadershipAt(connection);
      const acks = options['acks'] === '1' ? 1 : -1;
      return { ...kafkaSession(driver, connection, { acks, leaderEpoch }, pad), node: leader };
    },
  };
}

interface Broker {
  readonly server: Server;
  readonly id: string;
  readonly brokerIds: readonly string[];
}

/** Throws unless one cluster has all nodes of `clients`, and no broker outside the run. */
function brokersOfOneCluster(all: readonly Broker[]): Broker[] {
  const first = all.find(({ server }) => server.servesClients)!;
  const { node } = first.server;
  // Separate brokers with the defaults of one image have equal ids.
  const brokers = first.brokerIds.flatMap(
    (id) => [first, ...all].find((each) => each.id === id) ?? [],
  );
  const missing = all.filter((each) => each.server.servesClients && !brokers.includes(each));
  if (missing.length > 0) throw new Error(notJoined(`${node} does not know ${listNodes(missing)}`));
  if (brokers.length < first.brokerIds.length)
    throw new Error(`${node} lists a broker that is at no node's client port`);
  return brokers;
}
