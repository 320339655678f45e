import { randomUUID } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { defineConfig, defineSystem, fail } from 'dsp-harness';
import { createClient, ErrorReply } from 'redis';

const server = fileURLToPath(new URL('valkey.sh', import.meta.url));

/** For how long the server keeps a lock that its holder does not release. */
const leaseMs = 2000;
const deleteIfEqual = "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1])";

const valkey = defineSystem({
  description: 'a Valkey or Redis server with two replicas',
  command: [server],
  environment: ({ id, listenHost, dataFolder, options }) => ({
    NAME: id,
    HOST: listenHost,
    DATA: dataFolder,
    FSYNC: options['fsync'] ?? 'always',
  }),
  ports: { client: 6379, peers: [6379, 26379], others: { sentinel: 26379 } },
  events: {
    'snapshot-installed': { log: '<-> REPLICA sync: Finished with success' },
    'log-rewritten': { log: 'Background AOF rewrite finished successfully' },
  },
  options: {
    failover: {
      description:
        'who takes over when the primary is gone: nobody, or a replica, by Sentinel [none]',
      values: ['none', 'sentinel'],
    },
    fsync: {
      description:
        'when a server syncs what it has written: before it answers, or sometime [always]',
      values: ['always', 'everysec', 'no'],
    },
  },
  offers: ['add-to-set', 'read-set', 'lock', 'unlock'],
  async setUp({ n1, ...others }, { options }) {
    for (const replica of Object.values(others)) {
      await ask(replica, ['REPLICAOF', 'n1', '6379']);
      await ask(replica, ['CONFIG', 'REWRITE']);
    }
    if (options['failover'] !== 'sentinel') return;
    // Sentinel asks for replicas every ten seconds, so they must be there when it asks first.
    await ask(n1, ['WAIT', '2', '0']);
    for (const { others: ports } of [n1, ...Object.values(others)]) {
      await ask(ports.sentinel, ['SENTINEL', 'MONITOR', 'main', 'n1', '6379', '2']);
      await ask(ports.sentinel, ['SENTINEL', 'SET', 'main', 'down-after-milliseconds', '1000']);
      await ask(ports.sentinel, ['SENTINEL', 'SET', 'main', 'failover-timeout', '3000']);
    }
  },
  status: async (address, { node }) => ({ leader: await primaryOf(address, node) }),
  // A client asks its own node who is the primary, as it would ask Sentinel, and writes there.
  async connect(address, { node, nodes }) {
    const primary = await primaryOf(address, node);
    const client = await open(nodes[primary]);
    const tokens = new Map<string, string>();
    let isCurrent = true;
    return {
      answeredBy: primary,
      async 'add-to-set'(set, element) {
        await client.sAdd(set, String(element)).catch(refused);
      },
      'read-set': async (set) => (await client.sMembers(set)).map(Number),
      async lock(name) {
        // Another primary may have taken over, while the old one still answers.
        isCurrent = (await primaryOf(address, node)) === primary;
        if (!isCurrent) throw fail('another primary');
        const token = randomUUID();
        const settings = { condition: 'NX', expiration: { type: 'PX', value: leaseMs } } as const;
        const answer = await client.set(`lock/${name}`, token, settings).catch(refused);
        if (answer === null) return false;
        tokens.set(name, token);
        return true;
      },
      async unlock(name) {
        const token = tokens.get(name);
        if (token === undefined) throw fail('locked in an earlier session');
        const lock = { keys: [`lock/${name}`], arguments: [token] };
        const isReleased = await client.eval(deleteIfEqual, lock).catch(refused);
        return isReleased ? null : leaseMs; // It had expired.
      },
      isOpen: () => isCurrent && client.isReady,
      close: () => client.destroy(),
    };
  },
});

/** The server answers with an error if it has not carried out the command. */
function refused(error: unknown): never {
  throw error instanceof ErrorReply ? fail(error.message) : error;
}

interface Address {
  readonly host: string;
  readonly port: number;
}

/** `createClient` makes a class of its own for each address, which takes long; copies share one. */
const template = createClient();

async function open({ host, port }: Address) {
  const client = template.duplicate({ socket: { host, port, reconnectStrategy: false } });
  client.on('error', () => {}); // An error also rejects the command that it concerns.
  return await client.connect();
}

async function ask(address: Address, command: readonly string[]): Promise<unknown> {
  const client = await open(address);
  return await client.sendCommand(command).finally(() => client.destroy());
}

/** The name of the primary, as a node knows it. */
async function primaryOf(address: Address, node: string): Promise<string> {
  const [role, primary] = (await ask(address, ['ROLE'])) as readonly string[];
  return role === 'slave' ? primary : node;
}

export default defineConfig({
  systems: { valkey },
  system: 'valkey',
  workload: 'set',
  option: { 'lease-ms': String(leaseMs), 'hold-ms': '500', 'ends-with': 'release' },
  nodes: 3,
});
