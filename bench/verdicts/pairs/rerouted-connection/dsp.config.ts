import { defineConfig, defineSystem } from 'dsp-harness';
import { connectToRegisters } from '../../programs/shared/client.ts';

const store = defineSystem({
  options: { bug: { description: 'the planted bug [none]', values: ['exits-on-reset'] } },
  command: ['node', 'server.ts'],
  environment: ({ id, listenHost, dataFolder, options }) => ({
    NODE: id,
    HOST: listenHost,
    DATA: dataFolder,
    BUG: options['bug'] ?? '',
  }),
  ports: { client: 8080, peers: [9000] },
  offers: ['get', 'put', 'compare-and-set'],
  connect: (_, { nodes }) => connectToRegisters(nodes['n1']!),
});

export default defineConfig({ systems: { store }, system: 'store', nodes: 2, rate: 50 });
