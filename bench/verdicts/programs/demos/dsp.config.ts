/**
 * dsp's demo systems as a user's servers, which dsp judges only by their lines, statuses and
 * replies. `PATTERN` names the declared pattern, and thereby the demo. `BUG` plants one of that
 * pattern's bugs, and `SETTINGS=a=1,b=2` sets options of the nodes.
 *
 * The demos' own clients are not used, because each pair would then depend on much of `src`.
 */
import { join } from 'node:path';
import {
  type Address,
  defineConfig,
  defineSystem,
  type NodeAddresses,
  type NodeStatus,
  type ReportedStatus,
  type RoleNode,
  type StatusContext,
  type TransactionStep,
  type Value,
} from 'dsp-harness';
import { Client } from './client.ts';
import { Connection } from './connection.ts';
import { declarationOf } from './patterns.ts';

const { PATTERN = '', BUG, SETTINGS } = process.env;
const { demo } = declarationOf(PATTERN);
const settings: Readonly<Record<string, string>> = Object.fromEntries(
  SETTINGS?.split(',').map((setting) => setting.split('=') as [string, string]) ?? [],
);
const port = 7000;

function environment({
  id,
  members,
  listenHost,
  dataFolder,
  temporaryFolder,
  seed,
}: RoleNode): Record<string, string> {
  const peers = members.filter((member) => member !== id);
  const config = {
    id,
    listen: { host: listenHost, port },
    peers: Object.fromEntries(peers.map((host) => [host, { host, port }])),
    endsWithStdin: false,
    dataFolder,
    hasHostFaults: false,
    traceFile: join(temporaryFolder, 'trace.jsonl'),
    seed,
    bugs: BUG ? [`${PATTERN}/${BUG}`] : [],
    options: settings,
  };
  return { PATTERN, DSP_NODE: JSON.stringify(config) };
}

async function status(address: Address, { signal }: StatusContext): Promise<ReportedStatus> {
  const connection = await Connection.open(address);
  try {
    connection.send({ kind: 'status' });
    const { leader, generation } = (await connection.next(signal))['status'] as NodeStatus;
    return { leader, generation };
  } finally {
    connection.close();
  }
}

const server = {
  command: ['node', 'server.ts'],
  environment,
  ports: { client: port },
  patterns: [PATTERN],
  status,
};

const replicatedLog = defineSystem({
  ...server,
  offers: [
    'get',
    'put',
    'add-to-counter',
    'read-counter',
    'suspected-nodes',
    'write-key',
    'read-events',
  ],
  async connect(_, { node, nodes }) {
    const client = await Client.open(node, nodes);
    const ask = <Result>(call: object, signal: AbortSignal): Promise<Result> =>
      settings['retries'] ? client.askWithRetry(call, signal) : client.ask(call, signal);
    const get = (key: string, signal: AbortSignal): Promise<Value> => {
      if (settings['reads'] !== 'follower') return ask({ call: 'get', key }, signal);
      client.moveToNextNode();
      return ask({ call: 'get', key, seen: client.seen }, signal);
    };
    return {
      get answeredBy() {
        return client.node;
      },
      get,
      put: async (key, value, signal) => void (await ask({ call: 'put', key, value }, signal)),
      'add-to-counter': async (key, amount, signal) =>
        void (await ask({ call: 'add', key, amount }, signal)),
      'read-counter': async (key, signal) => Number(await get(key, signal)),
      'suspected-nodes': (signal) => ask<string[]>({ call: 'suspected-nodes' }, signal),
      'write-key': (key, value, signal) => ask<number>({ call: 'put', key, value }, signal),
      'read-events': (from, signal) => client.readChanges(from, signal),
      isOpen: true,
      close: () => client.close(),
    };
  },
});

const quorumStore = defineSystem({
  ...server,
  settled: (statuses, nodes) => statuses.length === nodes,
  offers: ['get', 'put'],
  async connect(_, { node, nodes }) {
    const client = await Client.open(node, nodes);
    return {
      get: async (key, signal) =>
        (await client.ask<{ value: Value }>({ call: 'get', key }, signal)).value,
      put: async (key, value, signal) =>
        void (await client.ask({ call: 'put', key, value }, signal)),
      close: () => client.close(),
    };
  },
});

const gossip = defineSystem({
  ...server,
  // A node's generation is the number of members that it knows.
  settled: (statuses, nodes) =>
    statuses.filter(({ generation }) => generation === nodes).length === nodes,
  promises: { reads: 'eventual' },
  offers: ['add-to-set', 'read-set'],
  async connect(_, { node, nodes }) {
    const client = await Client.open(node, nodes);
    return {
      'add-to-set': async (set, element, signal) =>
        void (await client.ask({ call: 'add-to-set', set, element }, signal)),
      'read-set': (set, signal) => client.ask<number[]>({ call: 'read-set', set }, signal),
      close: () => client.close(),
    };
  },
});

interface Transacted {
  readonly time: number;
  readonly seen: readonly { readonly value: Value }[];
}

/** The first nodes of a partitioned store are its core, and serve no clients. */
const coreNodes = 3;

function dataNodeFor(node: string, nodes: NodeAddresses): string {
  const names = Object.keys(nodes);
  const index = names.indexOf(node);
  return index < coreNodes ? names[coreNodes + (index % (names.length - coreNodes))]! : node;
}

const partitionedStore = defineSystem({
  ...server,
  nodesMin: coreNodes + 1,
  // A data node's generation is 0 until it has the map of partitions.
  settled: (statuses, nodes) =>
    statuses.filter(({ generation }) => generation > 0).length === nodes &&
    statuses.some(({ node, leader }) => node === leader),
  offers: ['get', 'put', 'transact', 'read-snapshot', 'scan'],
  async connect(_, { node, nodes }) {
    const client = await Client.open(dataNodeFor(node, nodes), nodes);
    const transact = async (steps: readonly unknown[], signal: AbortSignal): Promise<Value[]> => {
      const { seen } = await client.ask<Transacted>({ call: 'transact', steps }, signal);
      return seen.map(({ value }) => value);
    };
    return {
      answeredBy: client.node,
      get: async (key, signal) => (await transact([['r', key]], signal))[0]!,
      put: async (key, value, signal) => void (await transact([['w', key, value]], signal)),
      async transact(steps, signal) {
        const values = await transact(steps, signal);
        return steps.map((step, i): TransactionStep =>
          step[0] === 'r' ? ['r', step[1], values[i]!] : step,
        );
      },
      async 'read-snapshot'(keys, at, signal) {
        const call = { call: 'read-snapshot', keys, at };
        const { time, seen } = await client.ask<Transacted>(call, signal);
        return { time, values: seen.map(({ value }) => value) };
      },
      scan: async (from, to, signal) =>
        (await client.ask<{ rows: [string, Value][] }>({ call: 'scan', from, to }, signal)).rows,
      close: () => client.close(),
    };
  },
});

const systems = {
  'replicated-log': replicatedLog,
  'quorum-store': quorumStore,
  gossip,
  'partitioned-store': partitionedStore,
};

export default defineConfig({
  systems: { store: systems[demo] },
  system: 'store',
  nodes: demo === 'partitioned-store' ? coreNodes + 2 : 3,
});
