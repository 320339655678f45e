/** The SQL databases that replicate by themselves. */
import type { Promises } from '../model/promises.ts';
import type { Product } from './product.ts';
import { enabled, setting } from './settings.ts';

const millisecondsIn: Readonly<Record<string, number>> = { us: 0.001, ms: 1, s: 1000, m: 60_000 };

/** A share of the skew at which servers stop, by the first setting of that name. */
function skewBelow(name: string, share: number, defaultUnit = 'ms') {
  const pattern = setting(name, String.raw`([\d.]+)(us|ms|s|m)?`);
  return (settings: string): Promises | undefined => {
    const [, , amount, unit = defaultUnit] = pattern.exec(settings) ?? [];
    const limitMs = Number(amount) * millisecondsIn[unit.toLowerCase()]!;
    return Number.isFinite(limitMs) ? { clockSkewMsMax: Math.round(share * limitMs) } : undefined;
  };
}

export const cockroachdb: Product = {
  title: 'CockroachDB',
  repositories: ['cockroachdb/cockroach'],
  client: 'postgresql',
  images: 'cockroach(db)?',
  programs: String.raw`cockroach\sstart`,
  port: 26_257,
  portSetting: /--(?:sql-addr|listen-addr(?!.*--sql-addr))[= ]\S*:(\d+)/,
  user: 'root',
  servers: {
    cockroach: { name: /^cockroach$/, movedBy: /^(sql-addr|listen-addr|port)$/ },
  },
  addressWords: 'cockroach cockroachdb',
  promises: [
    {
      promise: { durability: 'power-loss' },
      source: 'https://www.cockroachlabs.com/docs/v24.1/frequently-asked-questions',
    },
    {
      promise: { failover: true },
      source: 'https://www.cockroachlabs.com/docs/v24.1/frequently-asked-questions',
    },
    {
      promise: { reads: 'linearizable' },
      source: 'https://www.cockroachlabs.com/docs/v24.1/frequently-asked-questions',
    },
    {
      promise: { isolation: 'serializable' },
      source: 'https://www.cockroachlabs.com/docs/v24.1/frequently-asked-questions',
    },
    {
      promise: { clockSkewMsMax: 350 },
      source: 'https://www.cockroachlabs.com/docs/v24.1/operational-faqs',
      remark: 'A node stops at 80 % of --max-offset, which is 500 ms by default.',
      fromSettings: skewBelow('max-offset', 0.7),
    },
  ],
};

export const yugabytedb: Product = {
  title: 'YugabyteDB',
  repositories: ['yugabyte/yugabyte-db'],
  client: 'postgresql',
  images: 'yugabyte',
  port: 5433,
  frontEnd: /yb-tserver /,
  user: 'yugabyte',
  promises: [
    {
      promise: { durability: 'minority-power-loss' },
      source: 'https://docs.yugabyte.com/stable/reference/configuration/yb-tserver/',
      remark:
        'It acknowledges before it syncs, unless every tablet server has --durable_wal_write.',
    },
    {
      promise: { durability: 'power-loss' },
      source: 'https://docs.yugabyte.com/stable/reference/configuration/yb-tserver/',
      whenAll: enabled('durable_wal_write'),
    },
    {
      promise: { failover: true },
      source: 'https://docs.yugabyte.com/stable/architecture/key-concepts/',
    },
    {
      promise: { isolation: 'serializable' },
      source: 'https://docs.yugabyte.com/stable/architecture/transactions/isolation-levels/',
    },
    {
      promise: { clockSkewMsMax: 450 },
      source: 'https://docs.yugabyte.com/stable/deploy/manual-deployment/system-config/',
      remark: 'A server stops at --max_clock_skew_usec, which is 500 ms by default.',
      fromSettings: skewBelow('max_clock_skew_usec', 0.9, 'us'),
    },
  ],
};

export const tidb: Product = {
  title: 'TiDB',
  repositories: ['pingcap/tidb'],
  client: 'mysql',
  images: 'tidb tikv pd tiflash',
  port: 4000,
  frontEnd: /--store[= ]tikv/,
  promises: [
    {
      promise: { durability: 'power-loss' },
      source: 'https://docs.pingcap.com/tidb/stable/release-3.0.19',
      remark: 'TiKV always syncs its Raft log.',
    },
    { promise: { failover: true }, source: 'https://docs.pingcap.com/tidb/stable/overview' },
    {
      promise: { isolation: 'read-committed' },
      source: 'https://docs.pingcap.com/tidb/stable/pessimistic-transaction',
      remark:
        'By default an UPDATE reads the latest row, not the snapshot. Only optimistic transactions have snapshot isolation.',
    },
  ],
};

export const rqlite: Product = {
  title: 'rqlite',
  repositories: ['rqlite/rqlite'],
  client: 'http',
  images: 'rqlite',
  programs: 'rqlited',
  port: 4001,
  portSetting: /http.addr[= ]\S*:(\d+)/i,
  servers: {
    rqlite: { name: /^rqlited?$/, movedBy: /^http-addr$/, peers: [4002] },
  },
  promises: [
    {
      promise: { reads: 'eventual' },
      source: 'https://rqlite.io/docs/api/read-consistency',
      remark:
        "By default, a replaced leader may serve old values. If your reads have level=strong, promise 'linearizable'.",
    },
  ],
};

export const clickhouse: Product = {
  title: 'ClickHouse',
  repositories: ['ClickHouse/ClickHouse'],
  client: 'http',
  images: 'clickhouse(?!-keeper)',
  port: 8123,
  officialImages: ['clickhouse'],
  addressWords: 'clickhouse',
  promises: [
    {
      promise: { durability: 'kill' },
      source: 'https://clickhouse.com/docs/engines/table-engines/mergetree-family/replication',
      remark: 'By default one replica acknowledges an insert, and the others copy it later.',
    },
    {
      promise: { reads: 'eventual' },
      source: 'https://clickhouse.com/docs/engines/table-engines/mergetree-family/replication',
    },
  ],
};
