import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';

const wallets = defineSystem({ compose: 'compose.yaml', options, roles: { api: { environment } } });

const deposits = defineWorkload({
  system: wallets,
  actions: {
    deposit: ({ http, key, id }) => http.post(`/wallets/${key}/deposits`, { amount: id }),
  },
  once: { deposit: 'SELECT amount FROM entries' },
});

export default defineConfig({
  ...settings,
  systems: { wallets },
  workloads: { deposits },
  system: 'wallets',
  workload: 'deposits',
});
