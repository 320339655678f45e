/** The SQL databases. */
import { beforePort, type Product } from './product.ts';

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
      remark: 'A node stops at 80 % of --max-offset, by default at 400 ms.',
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
      remark: 'It acknowledges before it syncs, unless --durable_wal_write is true.',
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
      remark: 'A server stops at 500 ms by default.',
    },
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
    {
      promise: { durability: 'none' },
      source: 'https://www.postgresql.org/docs/current/warm-standby.html',
      remark: 'A failover loses commits, unless replication is synchronous.',
      when: /patroni|spilo|repmgr|stolon/i,
    },
    {
      promise: { durability: 'power-loss' },
      source: 'https://patroni.readthedocs.io/en/latest/replication_modes.html',
      when: /synchronous_mode\W+(true|on|quorum)/i,
    },
    {
      promise: { failover: true },
      source: 'https://patroni.readthedocs.io/en/latest/replication_modes.html',
      when: /patroni|spilo/i,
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
      promise: { durability: 'minority-power-loss' },
      source: 'https://docs.pingcap.com/tidb/stable/overview',
    },
    { promise: { failover: true }, source: 'https://docs.pingcap.com/tidb/stable/overview' },
    {
      promise: { isolation: 'snapshot-isolation' },
      source: 'https://docs.pingcap.com/developer/dev-guide-transaction-restraints',
      remark: 'It has no serializable level.',
    },
  ],
};

export const mysql: Product = {
  title: 'MySQL',
  repositories: ['mysql/mysql-server', 'MariaDB/server'],
  client: 'mysql',
  images: 'mysql mariadb percona galera pxc',
  programs: 'mysqld(_safe)? mariadbd',
  variables: /^(WSREP_|MARIADB_GALERA_)/,
  port: 3306,
  backEnd: /^(ndb|garbd)/m,
  portSetting: new RegExp(
    `(?:^(?:MYSQL|MARIADB)_(?:TCP_PORT|PORT_NUMBER)=|${beforePort})(\\d+)`,
    'm',
  ),
  servers: {
    galera: { name: /galera$|^percona-xtradb-cluster$/, peers: [4567, 4568, 4444] },
  },
  plainImages: {
    names: ['mysql', 'mysql-server', 'mariadb'],
    probe: 'mysql',
    dataFolder: '/var/lib/mysql',
  },
  stock: {
    rank: 2,
    title: 'MariaDB or MySQL',
    example: 'mariadb',
    images: ['mariadb', 'mysql', 'mysql-server', 'percona', 'percona-server'],
    drivers: ['mysql2', 'mysql', 'mariadb'],
    install: 'apt-get install mariadb-server',
  },
  logins: [
    { password: '^(?:MYSQL|MARIADB)_ROOT_PASSWORD=' },
    {
      user: '^(?:MYSQL|MARIADB)_USER=',
      password: '^(?:MYSQL|MARIADB)_PASSWORD=',
      database: '^(?:MYSQL|MARIADB)_DATABASE=',
    },
  ],
  officialImages: ['mysql', 'mariadb', 'percona'],
  addressWords: 'mysql2 trilogy',
  promises: [
    {
      promise: { isolation: 'serializable' },
      source: 'https://dev.mysql.com/doc/refman/8.0/en/innodb-transaction-isolation-levels.html',
      remark: 'With one primary. Name the level that your transactions use.',
    },
    {
      promise: { isolation: 'read-committed' },
      source: 'https://galeracluster.com/library/documentation/isolation-levels.html',
      remark: 'Galera keeps a stronger level only among the transactions of one node.',
      when: /wsrep|galera|xtradb-cluster/i,
    },
    {
      promise: { durability: 'minority-kill' },
      source:
        'https://mariadb.com/docs/galera-cluster/high-availability/understanding-quorum-monitoring-and-recovery',
      remark: 'Galera may need an operator once it has lost its majority.',
      when: /wsrep|galera|xtradb-cluster/i,
    },
    {
      promise: { failover: true },
      source:
        'https://mariadb.com/docs/galera-cluster/high-availability/understanding-quorum-monitoring-and-recovery',
      when: /wsrep|galera|xtradb-cluster/i,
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
};

export const clickhouse: Product = {
  title: 'ClickHouse',
  repositories: ['ClickHouse/ClickHouse'],
  client: 'http',
  images: 'clickhouse(?!-keeper)',
  port: 8123,
  officialImages: ['clickhouse'],
  addressWords: 'clickhouse',
};
