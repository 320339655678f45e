/** MySQL and MariaDB, and the ways to replicate them. */
import {
  beforePort,
  type Product,
  type SourcedPromise,
  type SourcedSetting,
  type Variant,
} from './product.ts';
import { off, setting, variedSettings } from './settings.ts';

const innodbFlushing =
  'https://mariadb.com/docs/server/ref/mdb/system-variables/innodb_flush_log_at_trx_commit';

/** Both servers store their tables in InnoDB. */
const innodbDurability: readonly SourcedPromise[] = [
  { promise: { durability: 'power-loss' }, source: innodbFlushing },
  {
    promise: { durability: 'kill' },
    source: innodbFlushing,
    remark: 'With innodb_flush_log_at_trx_commit=2, it syncs once a second.',
    when: setting('innodb_flush_log_at_trx_commit', '2'),
  },
  {
    promise: { durability: 'none' },
    source: innodbFlushing,
    remark: 'With innodb_flush_log_at_trx_commit=0, it writes its log once a second.',
    when: setting('innodb_flush_log_at_trx_commit', '0'),
  },
];

const variedAt = (source: string): SourcedSetting[] =>
  variedSettings(source, (name) => `--${name}={}`, {
    'max-binlog-size': ['4096'],
    'innodb-max-dirty-pages-pct': ['0'],
    'innodb-purge-batch-size': ['1'],
  });

const ofMariadb = variedAt('https://mariadb.com/kb/en/server-system-variables/');
const ofMysql = variedAt(
  'https://dev.mysql.com/doc/refman/8.4/en/server-option-variable-reference.html',
);

const galeraQuorum =
  'https://mariadb.com/docs/galera-cluster/high-availability/understanding-quorum-monitoring-and-recovery';

const galera: Variant = {
  title: 'Galera',
  varied: ofMariadb,
  images: 'galera xtradb-cluster pxc',
  setting: /wsrep(?!.on\W+(off|0|false)\b)|galera_/i,
  promises: [
    {
      promise: { isolation: 'read-committed' },
      source: 'https://galeracluster.com/library/documentation/isolation-levels.html',
      remark: 'Galera keeps a stronger level only among the transactions of one node.',
    },
    {
      promise: { durability: 'minority-kill' },
      source: galeraQuorum,
      remark: 'Galera may need an operator once it has lost its majority.',
      isTested: true,
    },
    { promise: { failover: true }, source: galeraQuorum, isTested: true },
  ],
};

const groupRestart = 'https://dev.mysql.com/doc/mysql/en/group-replication-restarting-group.html';

const serializableAtOnePrimary: SourcedPromise = {
  promise: { isolation: 'serializable' },
  source: 'https://dev.mysql.com/doc/refman/8.0/en/innodb-transaction-isolation-levels.html',
  remark: 'With one primary. Name the level that your transactions use.',
};

const groupReplication: Variant = {
  title: 'MySQL Group Replication',
  varied: ofMysql,
  setting: /group[-_]replication/i,
  promises: [
    serializableAtOnePrimary,
    {
      promise: { isolation: 'read-committed' },
      source: 'https://dev.mysql.com/doc/refman/8.0/en/group-replication-limitations.html',
      remark: 'A group with several primaries refuses serializable transactions.',
      when: setting('single_primary_mode', off),
    },
    {
      promise: { durability: 'minority-kill' },
      source: groupRestart,
      remark: 'A group needs an operator once it has lost its majority.',
    },
    { promise: { failover: true }, source: groupRestart },
  ],
};

const ndbCluster: Variant = {
  title: 'MySQL NDB Cluster',
  programs: 'ndbd ndbmtd ndb_mgmd',
  setting: /ndbcluster|ndb.connectstring/i,
  promises: [
    {
      promise: { isolation: 'read-committed' },
      source: 'https://dev.mysql.com/doc/en/mysql-cluster-limitations-transactions.html',
      remark: 'NDB has no other level.',
    },
    {
      promise: { durability: 'minority-kill' },
      source: 'https://dev.mysql.com/doc/ndbapi/en/overview-ndb-record-structure.html',
      remark: 'It commits in memory, so a crash of all data nodes loses the latest commits.',
    },
  ],
};

const mariadb: Variant = {
  title: 'MariaDB',
  varied: ofMariadb,
  images: 'mariadb',
  programs: 'mariadbd',
  promises: [
    {
      ...serializableAtOnePrimary,
      source:
        'https://mariadb.com/docs/server/reference/sql-statements/transactions/transactions-serializable',
    },
    ...innodbDurability,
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
  takesFlags: /^(mysqld?|mysqld_safe|mariadbd?)$/,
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
  promises: [serializableAtOnePrimary, ...innodbDurability],
  varied: ofMysql,
  variants: [galera, groupReplication, ndbCluster, mariadb],
};
