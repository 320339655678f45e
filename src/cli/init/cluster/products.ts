/**
 * The well-known servers from which clusters are made, and the signs by which each is recognised.
 */
import { imageName } from '../../../compose/project/images.ts';
import type { StockClientName } from '../../../core/model/stock-clients.ts';

export interface Product {
  readonly title: string;
  /** The stock client that fits it, or else the kind of client that the user has to finish. */
  readonly client: StockClientName | 'http' | 'program';
  /** Patterns for the last part of an image's name, separated by spaces. */
  readonly images: string;
  /** Patterns for the names of its server programs. */
  readonly programs?: string;
  /** Variables that only its servers have, and none of its clients. */
  readonly variables?: RegExp;
  readonly port: number;
  /** Finds another client port in a server's settings. */
  readonly portSetting?: RegExp;
  /** If the settings of some servers match, only those serve clients. */
  readonly frontEnd?: RegExp;
  /** Matches the settings of a server that clients cannot use. */
  readonly backEnd?: RegExp;
  /** The user that it has without any setting, if the stock client assumes another. */
  readonly user?: string;
  /** The shipped mapping for the log that it writes by default. */
  readonly logs?: string;
}

const beforePort = String.raw`(?:--|^\s*|-c |["'])port["']?\s*[= :]\s*`;

const products: readonly Product[] = [
  {
    title: 'etcd',
    client: 'etcd',
    images: 'etcd',
    programs: 'etcd',
    variables: /^ETCD_(INITIAL_CLUSTER|LISTEN_)/,
    logs: 'etcd-raft',
    port: 2379,
    portSetting: /listen.client.urls[=: ]+\S*?:(\d+)/i,
  },
  {
    title: 'Redis',
    client: 'redis',
    images: 'redis valkey keydb dragonfly',
    programs: '(redis|valkey|keydb)-(server|sentinel)',
    variables: /^(REDIS|VALKEY)_REPLICATION_MODE$/,
    port: 6379,
    portSetting: /(?:(?:--|^\s*|["'])port +|^(?:REDIS|VALKEY)_(?:SENTINEL_)?PORT_NUMBER=)(\d+)/m,
  },
  {
    title: 'NATS',
    client: 'nats',
    images: 'nats',
    programs: 'nats-server',
    port: 4222,
    portSetting: /(?:(?<!\S)--?p(?:ort)?[= ]|^port\s*[:=]\s*|^listen\s*[:=].*:)(\d+)/m,
  },
  {
    title: 'ZooKeeper',
    client: 'zookeeper',
    images: 'zookeeper',
    programs: String.raw`zkServer\.sh zookeeper-server-start(\.sh)?`,
    variables: /^(ZOO_MY_ID|ZOO_SERVERS|ZOOKEEPER_SERVER_ID)$/,
    logs: 'zookeeper',
    port: 2181,
    portSetting: /^(?:ZOOKEEPER_CLIENT_PORT|ZOO_PORT(?:_NUMBER)?|clientPort)=(\d+)/m,
  },
  {
    title: 'Kafka',
    client: 'kafka',
    images: 'kafka cp-server confluent-local redpanda',
    programs: String.raw`kafka-server-start(\.sh)? redpanda`,
    variables: /^KAFKA_(CFG_)?(BROKER_ID|NODE_ID|PROCESS_ROLES|ADVERTISED_)/,
    port: 9092,
    backEnd: /process.roles=controller\s*$/im,
  },
  {
    title: 'CockroachDB',
    client: 'postgresql',
    images: 'cockroach(db)?',
    programs: String.raw`cockroach\sstart`,
    port: 26_257,
    portSetting: /--(?:sql-addr|listen-addr(?!.*--sql-addr))[= ]\S*:(\d+)/,
    user: 'root',
  },
  {
    title: 'YugabyteDB',
    client: 'postgresql',
    images: 'yugabyte',
    port: 5433,
    frontEnd: /yb-tserver /,
    user: 'yugabyte',
  },
  {
    title: 'PostgreSQL',
    client: 'postgresql',
    images:
      'postgres(ql)? postgis pgvector timescaledb patroni spilo citus repmgr pg_auto_failover',
    programs: String.raw`postgres patroni(\.py)? pg_basebackup pg_ctl pg_autoctl repmgrd stolon-keeper`,
    variables: /^(PATRONI_(NAME|SCOPE)|REPMGR_NODE_NAME|SPILO_\w+)$/,
    backEnd: /pg_autoctl create monitor/,
    port: 5432,
    portSetting:
      /(?:-c port=|postgres -p |^port\s*=\s*|^PGPORT=|^POSTGRESQL_PORT_NUMBER=|^PATRONI_POSTGRESQL_LISTEN=.*:)(\d+)/m,
  },
  {
    title: 'TiDB',
    client: 'mysql',
    images: 'tidb tikv pd tiflash',
    port: 4000,
    frontEnd: /--store[= ]tikv/,
  },
  {
    title: 'MongoDB',
    client: 'program',
    images: 'mongo(db)?',
    programs: 'mongo[ds]',
    port: 27_017,
    portSetting: new RegExp(`${beforePort}(\\d+)`, 'm'),
    frontEnd: /^mongos /m,
  },
  {
    title: 'MySQL',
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
  },
  {
    title: 'RabbitMQ',
    client: 'program',
    images: 'rabbitmq',
    programs: 'rabbitmq-server',
    port: 5672,
  },
  { title: 'Cassandra', client: 'program', images: 'cassandra scylla', port: 9042 },
  { title: 'Hazelcast', client: 'program', images: 'hazelcast', port: 5701 },
  { title: 'MinIO', client: 'program', images: 'minio', port: 9000 },
  { title: 'ClickHouse', client: 'http', images: 'clickhouse(?!-keeper)', port: 8123 },
  {
    title: 'Consul',
    client: 'http',
    images: 'consul',
    port: 8500,
    portSetting: /-http-port[= ](\d+)/,
  },
  { title: 'CouchDB', client: 'http', images: 'couchdb', port: 5984 },
  { title: 'Elasticsearch', client: 'http', images: 'elasticsearch opensearch', port: 9200 },
  { title: 'Qdrant', client: 'http', images: 'qdrant', port: 6333 },
  {
    title: 'rqlite',
    client: 'http',
    images: 'rqlite',
    programs: 'rqlited',
    port: 4001,
    portSetting: /http.addr[= ]\S*:(\d+)/i,
  },
  { title: 'Solr', client: 'http', images: 'solr', port: 8983 },
  {
    title: 'Typesense',
    client: 'http',
    images: 'typesense',
    port: 8108,
    portSetting: /api.port[= ](\d+)/i,
  },
  { title: 'Vault', client: 'http', images: 'vault openbao', port: 8200 },
];

/** Matches a name that has one of these patterns as a part, such as `cp-kafka` or `kafka2`. */
export const hasPart = (patterns: string): RegExp =>
  new RegExp(String.raw`(^|[-_./])(${alternatives(patterns)})\d*($|[-_./])`, 'i');

/** Matches a command line or script that starts one of these programs. */
export const startsProgram = (patterns: string): RegExp =>
  new RegExp(
    String.raw`(^|[;&|(]|sh -\w*c|\b(exec|until|while|then|do|gosu \w+|entrypoint\.sh) )[ \t"']*([\w./-]*/)?(${alternatives(patterns)})(?![^\s;"'])`,
    'm',
  );

const alternatives = (patterns: string): string => patterns.trim().replaceAll(/\s+/g, '|');

export const productOfImage = (image: string): Product | undefined =>
  products.find(({ images }) => hasPart(images).test(imageName(image)));

export const productOfCommand = (command: string): Product | undefined =>
  products.find(({ programs }) => programs !== undefined && startsProgram(programs).test(command));

export const productOfVariables = (names: readonly string[]): Product | undefined =>
  products.find(({ variables }) => names.some((name) => variables?.test(name)));

/** `settings` are those of all its servers. */
export function stockClientOf(
  product: Product | undefined,
  settings: string,
): StockClientName | undefined {
  const client = product?.client;
  if (client === 'http' || client === 'program') return undefined;
  const isSharded = /cluster.enabled[\s="']+yes|^(REDIS|VALKEY)_NODES=|--cluster\s+create/im.test(
    settings,
  );
  return client === 'redis' && isSharded ? 'redis-cluster' : client;
}
