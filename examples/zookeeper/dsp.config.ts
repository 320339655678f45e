import { fileURLToPath } from 'node:url';
import { defineConfig, defineSystem } from 'dsp-harness';

const server = fileURLToPath(new URL('zookeeper.sh', import.meta.url));
const numberOf = (member: string): string => member.slice(1);

const zookeeper = defineSystem({
  description: 'ZooKeeper servers, each of which answers reads from what it has',
  command: ({ members, options }) => [
    server,
    'clientPort=2181',
    // A server that has not heard the leader for two seconds serves no clients.
    'tickTime=500',
    'syncLimit=4',
    'initLimit=20',
    'admin.enableServer=false',
    `snapCount=${options['snap-count'] ?? 200}`, // So low that a short run takes snapshots.
    ...members.map((member) => `server.${numberOf(member)}=${member}:2888:3888`),
  ],
  environment: ({ id, listenHost, dataFolder }) => ({
    NUMBER: numberOf(id),
    HOST: listenHost,
    DATA: dataFolder,
  }),
  ports: { client: 2181, peers: [2888, 3888] },
  logs: 'zookeeper',
  patterns: ['leader-and-followers', 'generation-clock', 'high-water-mark'],
  events: { 'snapshot-taken': { file: 'version-2/snapshot.*' } },
  options: {
    'snap-count': 'the most transactions between two snapshots [200]',
  },
  // A search draws these: values of an option above, and a setting that dsp passes on itself.
  varied: {
    'snap-count': ['20'],
    'max-batch-size': { values: ['1'], pass: 'JAVA_TOOL_OPTIONS+=-Dzookeeper.maxBatchSize={}' },
  },
  stockClient: 'zookeeper',
  promises: { durability: 'power-loss', failover: true },
});

export default defineConfig({
  systems: { zookeeper },
  system: 'zookeeper',
  option: { reads: 'synced' },
  nodes: 3,
  readyTimeoutMs: 60_000,
});
