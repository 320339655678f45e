import { defineConfig, defineSystem, defineWorkload, postgres } from 'dsp-harness';

const postgraphile = defineSystem({
  roles: {
    db: postgres({ init: 'schema.sql' }),
    api: {
      command: ['node', 'node_modules/postgraphile/dist/cli-run.js'],
      dependsOn: ['db'],
      environment: { DATABASE_URL: 'postgres://postgres@db/postgres', GRAPHILE_ENV: 'production' },
      ports: { client: 5678 },
    },
  },
});

const wallets = defineWorkload({
  system: postgraphile,
  actions: {
    deposit: ({ http, key, id }) =>
      http.graphql(
        '/graphql',
        'mutation ($key: Int!, $id: Int!) { deposit(input: { wallet: $key, amount: $id }) { result { balance } } }',
        { key, id },
      ),
    balance: ({ http, key }) =>
      http.graphql(
        '/graphql',
        'query ($key: Int!) { walletByRowId(rowId: $key) { balance entriesByWalletId { totalCount } } }',
        { key },
      ),
  },
  once: { deposit: 'SELECT amount FROM entries' },
  invariants: {
    'balances match entries':
      'SELECT id FROM wallets w WHERE balance <> (SELECT coalesce(sum(amount), 0) FROM entries WHERE wallet_id = w.id)',
  },
});

export default defineConfig({
  systems: { postgraphile },
  workloads: { wallets },
  system: 'postgraphile',
  workload: 'wallets',
  runtime: 'sim',
});
