/** The stores of keys, documents and objects. */
import { beforePort, type Product } from './product.ts';

export const redis: Product = {
  title: 'Redis',
  repositories: ['redis/redis', 'valkey-io/valkey'],
  client: 'redis',
  images: 'redis valkey keydb dragonfly',
  programs: '(redis|valkey|keydb)-(server|sentinel)',
  variables: /^(REDIS|VALKEY)_REPLICATION_MODE$/,
  port: 6379,
  portSetting: /(?:(?:--|^\s*|["'])port +|^(?:REDIS|VALKEY)_(?:SENTINEL_)?PORT_NUMBER=)(\d+)/m,
  servers: {
    sentinel: {
      name: /^(redis|valkey)-sentinel$/,
      client: 26_379,
      movedBy: /^(port|(redis|valkey)-sentinel-port-number)$/,
    },
    redis: {
      name: /^(redis|valkey)(-server|-cluster|-stack-server)?$/,

      movedBy: /^(port|(redis|valkey)-port-number)$/,
    },
  },
  plainImages: { names: ['redis', 'redis-stack-server', 'valkey'], probe: 'redis' },
  stock: {
    rank: 4,
    title: 'Valkey or Redis',
    example: 'valkey',
    images: ['redis', 'valkey', 'redis-stack', 'redis-stack-server', 'redis-sentinel'],
    drivers: ['redis', 'ioredis', 'iovalkey'],
    install: 'apt-get install redis-server',
  },
  logins: [{ password: 'requirepass +' }, { password: '^(?:REDIS|VALKEY)_PASSWORD=' }],
  officialImages: ['redis'],
  addressWords: 'rediss valkeys',
  promises: [
    {
      promise: { durability: 'none' },
      source: 'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/',
      remark: 'Replication is asynchronous, so a failover loses acknowledged writes.',
    },
    {
      promise: { failover: true },
      source: 'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/',
      when: /sentinel/i,
    },
    {
      promise: { failover: true },
      source: 'https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/',
      when: /cluster.enabled\W+yes|^(REDIS|VALKEY)_NODES=/im,
    },
  ],
};

export const mongodb: Product = {
  title: 'MongoDB',
  repositories: ['mongodb/mongo'],
  client: 'program',
  images: 'mongo(db)?',
  programs: 'mongo[ds]',
  port: 27_017,
  portSetting: new RegExp(`${beforePort}(\\d+)`, 'm'),
  frontEnd: /^mongos /m,
  servers: {
    mongodb: { name: /^mongo(d|db)?$/, movedBy: /^(port|mongodb-port-number)$/ },
  },
  plainImages: { names: ['mongo'], probe: 'mongodb', dataFolder: '/data/db' },
  stock: {
    rank: 3,
    title: 'MongoDB',
    example: 'mongodb',
    images: ['mongodb', 'mongo', 'mongodb-community-server', 'percona-server-mongodb'],
    drivers: ['mongodb', 'mongoose'],
    install: 'conda install -c conda-forge mongodb',
  },
  officialImages: ['mongo', 'mongo-express'],
  addressWords: 'mongo mongodb',
  promises: [
    {
      promise: { durability: 'power-loss' },
      source: 'https://www.mongodb.com/docs/manual/core/replica-set-rollbacks/',
      remark: 'With the write concern majority, and a journal.',
    },
    { promise: { failover: true }, source: 'https://www.mongodb.com/docs/manual/replication/' },
  ],
};

export const cassandra: Product = {
  title: 'Cassandra',
  repositories: ['apache/cassandra', 'scylladb/scylladb'],
  client: 'program',
  images: 'cassandra scylla',
  port: 9042,
  servers: {
    cassandra: { name: /^(cassandra|scylla)$/, peers: [7000] },
  },
  officialImages: ['cassandra'],
  addressWords: 'cassandra scylla',
  promises: [
    {
      promise: { durability: 'minority-power-loss' },
      source: 'https://cassandra.apache.org/doc/latest/architecture/guarantees.html',
      remark: 'By default, its commit log is synced on a timer.',
    },
    {
      promise: { reads: 'eventual' },
      source: 'https://cassandra.apache.org/doc/latest/architecture/guarantees.html',
    },
  ],
};

export const minio: Product = {
  title: 'MinIO',
  repositories: ['minio/minio'],
  client: 'program',
  images: 'minio',
  port: 9000,
};

export const couchdb: Product = {
  title: 'CouchDB',
  repositories: ['apache/couchdb'],
  client: 'http',
  images: 'couchdb',
  port: 5984,
  officialImages: ['couchdb'],
};

export const elasticsearch: Product = {
  title: 'Elasticsearch',
  repositories: ['elastic/elasticsearch', 'opensearch-project/OpenSearch'],
  client: 'http',
  images: 'elasticsearch opensearch',
  port: 9200,
  servers: {
    search: { name: /^(elastic|open)search$/, movedBy: /^http-port$/, peers: [9300] },
  },
  officialImages: ['elasticsearch'],
  addressWords: 'elasticsearch opensearch',
};

export const qdrant: Product = {
  title: 'Qdrant',
  repositories: ['qdrant/qdrant'],
  client: 'http',
  images: 'qdrant',
  port: 6333,
};

export const solr: Product = {
  title: 'Solr',
  repositories: ['apache/solr'],
  client: 'http',
  images: 'solr',
  port: 8983,
  officialImages: ['solr'],
};

export const typesense: Product = {
  title: 'Typesense',
  repositories: ['typesense/typesense'],
  client: 'http',
  images: 'typesense',
  port: 8108,
  portSetting: /api.port[= ](\d+)/i,
};
