import assert from 'node:assert/strict';
import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';
import { sql } from '../shared/sql.ts';

const wallets = defineSystem({ compose: 'compose.yaml', options, roles: { api: { environment } } });

const deposits = defineWorkload({
  system: wallets,
  actions: {
    deposit: ({ http, key, id }) => http.post(`/wallets/${key}/deposits`, { amount: id }),
  },
  invariants: {
    'a balance is the sum of its entries': async ({ nodes }) => {
      const wrong = `SELECT id AS wallet, balance - sum(amount) AS difference
        FROM wallets JOIN entries ON wallet = id GROUP BY id HAVING balance <> sum(amount)`;
      assert.deepEqual(await sql(nodes.db.url, wrong), []);
    },
  },
});

export default defineConfig({
  ...settings,
  systems: { wallets },
  workloads: { deposits },
  system: 'wallets',
  workload: 'deposits',
});
