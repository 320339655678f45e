/** PostgreSQL, and the managers that replace its primary. */
import type { Product, SourcedPromise, Variant } from './product.ts';
import { allOf, anyOf, off, on, setting, variedSettings } from './settings.ts';

const withoutSync: SourcedPromise = {
  promise: { durability: 'kill' },
  source: 'https://www.postgresql.org/docs/14/non-durability.html',
  remark: 'With fsync off, a power loss can corrupt the database.',
  when: setting('fsync', off),
};

const withoutSynchronousCommit: SourcedPromise = {
  promise: { durability: 'none' },
  source: 'https://www.postgresql.org/docs/14/non-durability.html',
  remark: 'With synchronous_commit off, any crash can lose commits.',
  when: setting('synchronous_commit', off),
};

const patroniModes = 'https://patroni.readthedocs.io/en/latest/replication_modes.html';
const synchronousMode = setting('synchronous_mode', `${on}|quorum`);
const unreplicatedCommits = setting('synchronous_commit', `${off}|local`);

const patroni: Variant = {
  title: 'Patroni',
  images: 'patroni spilo',
  programs: String.raw`patroni(\.py)?`,
  setting: /^(PATRONI|SPILO)_\w+=/m,
  promises: [
    {
      promise: { durability: 'none' },
      source: patroniModes,
      remark: 'A failover loses commits, unless synchronous_mode is on.',
    },
    {
      promise: { durability: 'power-loss' },
      source: patroniModes,
      when: synchronousMode,
      isTested: true,
    },
    { promise: { partitions: 'may-lose-writes' }, source: patroniModes },
    {
      promise: { partitions: 'keeps-writes' },
      source: patroniModes,
      when: synchronousMode,
      isTested: true,
    },
    { promise: { partitions: 'may-lose-writes' }, source: patroniModes, when: unreplicatedCommits },
    { ...withoutSync, when: allOf(synchronousMode, withoutSync.when!) },
    {
      promise: { durability: 'none' },
      source: patroniModes,
      remark: 'A failover loses the commits that did not wait for a standby.',
      when: unreplicatedCommits,
    },
    { promise: { failover: true }, source: patroniModes, isTested: true },
  ],
};

const repmgrFailover = 'https://www.repmgr.org/docs/current/repmgrd-basic-configuration.html';

const repmgr: Variant = {
  title: 'repmgr',
  images: 'repmgr',
  programs: 'repmgrd',
  setting: /^REPMGR_\w+=/m,
  promises: [
    {
      promise: { durability: 'none' },
      source: 'https://www.repmgr.org/docs/current/repmgr-concepts.html',
      remark:
        'It leaves the fencing of an old primary to you, and does not promise to keep commits in a failover.',
    },
    {
      promise: { partitions: 'may-lose-writes' },
      source: 'https://www.repmgr.org/docs/current/repmgr-concepts.html',
    },
    {
      promise: { failover: true },
      source: repmgrFailover,
      remark:
        "With failover=automatic, which is the default of Bitnami's image, but not of repmgr.",
      when: anyOf(setting('failover', 'automatic'), /^REPMGR_PARTNER_NODES=/),
    },
    { promise: { failover: false }, source: repmgrFailover, when: setting('failover', 'manual') },
  ],
};

const autoFailoverFaults =
  'https://github.com/hapostgres/pg_auto_failover/blob/main/docs/fault-tolerance.rst';

const pgAutoFailover: Variant = {
  title: 'pg_auto_failover',
  images: 'pg_auto_failover',
  programs: 'pg_autoctl',
  promises: [
    {
      promise: { durability: 'none' },
      source: autoFailoverFaults,
      remark: 'After a timeout, it promotes a standby that has not caught up.',
    },
    { promise: { partitions: 'may-lose-writes' }, source: autoFailoverFaults },
    {
      promise: { failover: { seconds: 180 } },
      source: autoFailoverFaults,
      remark: 'In a partition, the monitor waits 90 s after its health checks have failed.',
    },
  ],
};

const stolon: Variant = {
  title: 'Stolon',
  images: 'stolon',
  programs: 'stolon-keeper',
  promises: [
    {
      promise: { durability: 'none' },
      source: 'https://github.com/sorintlab/stolon',
      remark: 'Replication is asynchronous, unless you have changed that with stolonctl.',
    },
    { promise: { partitions: 'may-lose-writes' }, source: 'https://github.com/sorintlab/stolon' },
    { promise: { failover: true }, source: 'https://github.com/sorintlab/stolon' },
  ],
};

export const postgresql: Product = {
  title: 'PostgreSQL',
  repositories: ['postgres/postgres', 'patroni/patroni'],
  client: 'postgresql',
  images: 'postgres(ql)? postgis pgvector timescaledb patroni spilo citus repmgr pg_auto_failover',
  programs: String.raw`postgres patroni(\.py)? pg_basebackup pg_ctl pg_autoctl repmgrd stolon-keeper`,
  variables: /^(PATRONI_(NAME|SCOPE)|REPMGR_NODE_NAME|SPILO_\w+)$/,
  backEnd: /pg_autoctl create monitor/,
  port: 5432,
  takesFlags: /^postgres$/,
  portSetting:
    /(?:-c port=|postgres -p |^port\s*=\s*|^PGPORT=|^POSTGRESQL_PORT_NUMBER=|^PATRONI_POSTGRESQL_LISTEN=.*:)(\d+)/m,
  servers: {
    patroni: {
      name: /^(patroni|spilo(-\d+)?)$/,
      movedBy: /^patroni-postgresql-listen$/,
      peers: [8008],
    },
    repmgr: { name: /^postgresql-repmgr$/ },
  },
  plainImages: {
    names: ['postgres', 'postgresql', 'postgis', 'pgvector', 'timescaledb', 'timescaledb-ha'],
    probe: 'postgresql',
  },
  stock: {
    rank: 1,
    title: 'PostgreSQL',
    example: 'postgresql',
    images: ['postgres', 'postgresql', 'postgis', 'pgvector', 'timescaledb', 'timescaledb-ha'],
    drivers: ['pg', 'postgres', 'pg-promise'],
    install: 'apt-get install postgresql',
  },
  logins: [
    { user: '^PATRONI_SUPERUSER_USERNAME=', password: '^PATRONI_SUPERUSER_PASSWORD=' },
    { user: '^PGUSER_SUPERUSER=', password: '^PGPASSWORD_SUPERUSER=' },
    {
      user: String.raw`superuser:\s+username: *`,
      password: String.raw`superuser:\s+(?:username:.*\s+)?password: *`,
    },
    { password: '^POSTGRES(?:QL)?_POSTGRES_PASSWORD=' },
    {
      user: '^POSTGRES(?:QL)?_USER(?:NAME)?=',
      password: '^POSTGRES(?:QL)?_PASSWORD=',
      database: '^POSTGRES(?:QL)?_(?:DB|DATABASE)=',
    },
    { user: '^POSTGRES_USER=' },
  ],
  officialImages: ['postgres'],
  addressWords: 'postgis pgsql psql pg pgbouncer',
  promises: [
    {
      promise: { durability: 'power-loss' },
      source: 'https://www.postgresql.org/docs/current/wal-reliability.html',
    },
    withoutSync,
    withoutSynchronousCommit,
  ],
  varied: variedSettings(
    'https://www.postgresql.org/docs/current/runtime-config.html',
    (name) => `-c ${name}={}`,
    {
      shared_buffers: ['1MB'],
      wal_buffers: ['32kB'],
      wal_compression: ['on'],
      commit_delay: ['1000'],
      autovacuum_naptime: ['1s'],
      deadlock_timeout: ['10ms'],
    },
  ),
  variants: [patroni, repmgr, pgAutoFailover, stolon],
};
