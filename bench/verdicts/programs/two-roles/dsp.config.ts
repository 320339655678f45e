import { defineConfig, defineSystem } from 'dsp-harness';
import { connectToRegisters } from '../shared/client.ts';

const system = defineSystem({
  options: {
    bug: {
      description: 'the planted bug [none]',
      values: ['unsafe-recovery', 'rejects-torn-file'],
    },
    'boot-seconds': 'how long the store takes before its recovery begins [0]',
  },
  roles: {
    cache: {
      command: ['node', `${import.meta.dirname}/cache.ts`],
      environment: ({ listenHost }) => ({ HOST: listenHost }),
      ports: { client: 8080 },
    },
    store: {
      command: ['sh', `${import.meta.dirname}/start.sh`],
      environment: ({ listenHost, dataFolder, options }) => ({
        HOST: listenHost,
        DATA: dataFolder,
        BUG: options['bug'] ?? '',
        BOOT_SECONDS: options['boot-seconds'] ?? '0',
      }),
      dependsOn: ['cache'],
      ports: { client: 8080 },
    },
  },
  ...(process.env['DURABILITY'] === 'kill' && { promises: { durability: 'kill' } }),
  offers: ['get', 'put', 'compare-and-set'],
  connect: connectToRegisters,
});

export default defineConfig({ systems: { system }, system: 'system', workload: 'register' });
