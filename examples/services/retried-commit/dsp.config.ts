import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';
import { sql } from '../shared/sql.ts';

const wallets = defineSystem({ compose: 'compose.yaml', options, roles: { api: { environment } } });

const deposits = defineWorkload({
  system: wallets,
  actions: {
    deposit: ({ http, key, id }) => http.post(`/wallets/${key}/deposits`, { amount: id }),
  },
  once: {
    deposit: async ({ nodes }) =>
      (await sql(nodes.db.url, 'SELECT amount FROM entries')).map((row) => row.amount),
  },
});

export default defineConfig({
  ...settings,
  systems: { wallets },
  workloads: { deposits },
  system: 'wallets',
  workload: 'deposits',
});
