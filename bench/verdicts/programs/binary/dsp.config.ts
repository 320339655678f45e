/** A store without a probe, `ready` or `status`. */
import { defineConfig, defineSystem, type Value } from 'dsp-harness';
import { call } from './frames.ts';

const { BUG = '', ELECTION_MS = '' } = process.env;

const store = defineSystem({
  command: [process.execPath, `${import.meta.dirname}/server.ts`],
  environment: ({ id, listenHost }) => ({ NODE: id, HOST: listenHost, BUG, ELECTION_MS }),
  ports: { client: 7000, peers: [7001] },
  setUp: (nodes, { signal }) => call(nodes['n1']!, { kind: 'create' }, signal),
  offers: ['get', 'put'],
  connect: (address) => ({
    get: async (key, signal) => (await call(address, { kind: 'get', key }, signal)) as Value,
    put: async (key, value, signal) =>
      void (await call(address, { kind: 'put', key, value }, signal)),
  }),
});

export default defineConfig({ systems: { store }, system: 'store', nodes: 3 });
