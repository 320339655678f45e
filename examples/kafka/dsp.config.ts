import { fileURLToPath } from 'node:url';
import { Connection, createTopicsV7, fetchV12, metadataV12, produceV11 } from '@platformatic/kafka';
import { defineConfig, defineSystem } from 'dsp-harness';

const server = fileURLToPath(new URL('kafka.sh', import.meta.url));

/** All logs are in one partition of one topic: a record's key is the log that it belongs to. */
const topic = 'logs';
const partition = 0;

const numberOf = (node: string): number => Number(node.slice(1));

const kafka = defineSystem({
  description: 'Kafka servers, each a broker and a controller',
  command: [server],
  environment: ({ id, members, listenHost, dataFolder }) => ({
    NAME: id,
    NUMBER: String(numberOf(id)),
    VOTERS: members.map((each) => `${numberOf(each)}@${each}:9093`).join(),
    HOST: listenHost,
    DATA: dataFolder,
  }),
  ports: { client: 9092, peers: [9092, 9093] },
  probe: 'kafka',
  // The first segment has no snapshot of the producers' state.
  events: { 'segment-rolled': { file: `logs/${topic}-${partition}/*.snapshot` } },
  options: {
    acks: {
      description: 'who has a record when it is acknowledged: its leader (1), or all in sync [all]',
      values: ['1', 'all'],
    },
  },
  offers: ['add-to-set', 'read-set', 'append-to-log', 'read-log'],
  async setUp(nodes) {
    const configs = [{ name: 'min.insync.replicas', value: '2' }];
    const created = {
      name: topic,
      numPartitions: 1,
      replicationFactor: 3,
      assignments: [],
      configs,
    };
    await using own = await open(nodes['n1']);
    await createTopicsV7.api.async(own.connection, [created], 10_000, false);
  },
  async status(address) {
    await using own = await open(address);
    return await leaderOf(own.connection);
  },
  // As a producer does, a client asks its own node who leads the partition, and goes there.
  async connect(address, { nodes, options: { acks = 'all' } }) {
    await using own = await open(address);
    const { leader } = await leaderOf(own.connection);
    const { connection } = await open(nodes[leader]);
    const append = async (log: string, record: number): Promise<number> => {
      const message = { topic, partition, key: Buffer.from(log), value: Buffer.from(`${record}`) };
      const sent = produceV11.api.async(connection, acks === '1' ? 1 : -1, 1000, [message]);
      const { responses } = (await sent) as Exclude<Awaited<typeof sent>, boolean>;
      return Number(responses[0].partitionResponses[0].baseOffset);
    };
    const read = async (log: string, fromOffset: number): Promise<[number, number][]> => {
      const records = await recordsFrom(connection, fromOffset);
      return records
        .filter(({ key }) => key === log)
        .map(({ offset, value }) => [offset, Number(value)]);
    };
    return {
      answeredBy: leader,
      'append-to-log': append,
      'read-log': read,
      'add-to-set': async (set, element) => void (await append(set, element)),
      'read-set': async (set) => (await read(set, 0)).map(([, element]) => element),
      close: () => connection.close(),
    };
  },
});

async function open({ host, port }: { readonly host: string; readonly port: number }) {
  const connection = new Connection('dsp', { connectTimeout: 1000 });
  connection.on('error', () => {}); // An error also rejects the request that it concerns.
  await connection.connect(host, port);
  return { connection, [Symbol.asyncDispose]: () => connection.close() };
}

/** The partition's leader, as far as the asked node knows. */
async function leaderOf(connection: Connection) {
  const { topics } = await metadataV12.api.async(connection, [topic], false);
  const { leaderId, leaderEpoch } = topics[0].partitions[partition];
  return { leader: `n${leaderId}`, generation: leaderEpoch };
}

const bytesMax = 100_000_000;

/** A response has the records of one segment at most. */
async function recordsFrom(connection: Connection, fromOffset: number) {
  const { records, end } = await fetchFrom(connection, fromOffset);
  while (records.length > 0 && records.at(-1)!.offset + 1 < end) {
    const next = await fetchFrom(connection, records.at(-1)!.offset + 1);
    if (next.records.length === 0) throw new Error('the log has become shorter during the read');
    records.push(...next.records);
  }
  return records;
}

async function fetchFrom(connection: Connection, fromOffset: number) {
  const wanted = {
    partition,
    fetchOffset: BigInt(fromOffset),
    partitionMaxBytes: bytesMax,
    currentLeaderEpoch: -1,
    lastFetchedEpoch: -1,
  };
  const { responses } = await fetchV12.api.async(
    connection,
    0, // Waits for no further records.
    0,
    bytesMax,
    0,
    0, // Without a session.
    -1,
    [{ topicId: topic, partitions: [wanted] }],
    [],
    '',
  );
  const { records: batches, highWatermark } = responses[0].partitions[0];
  const all = (batches ?? [])
    .flatMap(({ firstOffset, records }) =>
      records.map(({ offsetDelta, key, value }) => ({
        offset: Number(firstOffset) + offsetDelta,
        key: String(key),
        value: String(value),
      })),
    )
    .filter(({ offset }) => offset >= fromOffset); // A batch is always sent as a whole.
  return { records: all, end: Number(highWatermark) };
}

export default defineConfig({
  systems: { kafka },
  system: 'kafka',
  workload: 'set',
  option: {
    'stale-ms-max': 'unlimited', // Only records that are lost for good count.
  },
  nodes: 3,
  faultSeconds: [8, 10], // A new leader takes over after six.
  readyTimeoutMs: 120_000,
});
