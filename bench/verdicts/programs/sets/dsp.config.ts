/** `SANITIZED=1` runs the store under `sanitized.c`, and `NEXT=1` declares a next version. */
import { defineConfig, defineSystem } from 'dsp-harness';
import { call } from '../shared/client.ts';

const { SANITIZED, NEXT } = process.env;

const store = defineSystem({
  options: {
    bug: {
      description: 'the planted bug [none]',
      values: ['forgets', 'old-unreadable', 'race', 'overflow', 'next-cannot-start'],
    },
  },
  command: SANITIZED ? ['./sanitized'] : ['node', 'server.ts'],
  environment: ({ listenHost, dataFolder, options }) => ({
    HOST: listenHost,
    DATA: dataFolder,
    BUG: options['bug'] ?? '',
  }),
  ...(NEXT && { next: { command: ['node', 'server.ts', '--next'] } }),
  ports: { client: 8080 },
  offers: ['add-to-set', 'read-set'],
  connect: (address) => ({
    'read-set': async (set, signal) => (await call(address, { set }, signal)) as number[],
    'add-to-set': async (set, element, signal) =>
      void (await call(address, { set, element }, signal)),
  }),
});

export default defineConfig({ systems: { store }, system: 'store', workload: 'set', nodes: 1 });
