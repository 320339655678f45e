import { fileURLToPath } from 'node:url';
import { defineConfig, defineSystem } from 'dsp-harness';

const server = fileURLToPath(new URL('kafka.sh', import.meta.url));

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
  // The first segment has no snapshot of the producers' state.
  events: { 'segment-rolled': { file: 'logs/dsp-0/*.snapshot' } },
  stockClient: 'kafka',
});

export default defineConfig({
  systems: { kafka },
  system: 'kafka',
  nodes: 3,
  faultSeconds: [8, 10], // A new leader takes over after six.
  readyTimeoutMs: 120_000,
});
