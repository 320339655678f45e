import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';

const wallets = defineSystem({ compose: 'compose.yaml', options, roles: { api: { environment } } });

const deposits = defineWorkload({
  system: wallets,
  actions: {
    deposit: ({ http, key, id }) => http.post(`/wallets/${key}/deposits`, { amount: id }),
  },
  invariants: {
    'a balance is the sum of its entries': `SELECT id AS wallet, sum(amount) - balance AS missing
      FROM wallets JOIN entries ON wallet = id GROUP BY id HAVING balance <> sum(amount)`,
  },
});

export default defineConfig({
  ...settings,
  systems: { wallets },
  workloads: { deposits },
  system: 'wallets',
  workload: 'deposits',
});
