/** The stores of keys, documents and objects. */
import { beforePort, type Product, type SourcedPromise, type Variant } from './product.ts';
import { setting, variedSettings } from './settings.ts';

const acknowledgedByPrimary: SourcedPromise = {
  promise: { durability: 'none' },
  source: 'https://www.mongodb.com/docs/manual/reference/mongodb-defaults/',
  remark:
    "Before 5.0, and with an arbiter, only the primary acknowledges by default. With w: 'majority', promise 'power-loss'.",
};

export const mongodb: Product = {
  title: 'MongoDB',
  repositories: ['mongodb/mongo'],
  client: 'program',
  images: 'mongo(db)?',
  programs: 'mongo[ds]',
  port: 27_017,
  // A router has neither of its settings.
  takesFlags: /^mongod?$/,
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
  // The journal keeps writes durable, whatever the seconds between checkpoints.
  varied: variedSettings(
    'https://www.mongodb.com/docs/manual/reference/parameters/',
    (name) => `--setParameter ${name}={}`,
    { replBatchLimitOperations: ['1'], syncdelay: ['1'] },
  ),
  promises: [
    {
      promise: { durability: 'power-loss' },
      source: 'https://www.mongodb.com/docs/manual/core/replica-set-rollbacks/',
      remark: 'With the default write concern, which is majority.',
    },
    { ...acknowledgedByPrimary, when: /arbiter/i },
    { ...acknowledgedByPrimary, whenTag: /^[1-4]\b/ },
    { promise: { failover: true }, source: 'https://www.mongodb.com/docs/manual/replication/' },
    {
      promise: { reads: 'eventual' },
      source: 'https://www.mongodb.com/docs/manual/core/read-isolation-consistency-recency/',
      remark:
        "The default read concern may return old or uncommitted data. With the concern linearizable, promise 'linearizable'.",
    },
  ],
};

const scyllaSettings = 'https://github.com/scylladb/scylladb/blob/master/conf/scylla.yaml';
const oneReplicaRemark =
  "By default one replica acknowledges, before it syncs. If you write at QUORUM, promise 'minority-power-loss'.";
const quorumRemark = "If your client reads and writes at QUORUM, promise 'read-after-write'.";

const scylladb: Variant = {
  title: 'ScyllaDB',
  images: 'scylla(db)?',
  promises: [
    {
      promise: { durability: 'none' },
      source: scyllaSettings,
      remark: oneReplicaRemark,
    },
    {
      promise: { durability: 'power-loss' },
      source: scyllaSettings,
      whenAll: setting('commitlog_sync', 'batch'),
    },
    {
      promise: { reads: 'eventual' },
      source:
        'https://docs.scylladb.com/manual/stable/architecture/architecture-fault-tolerance.html',
      remark: quorumRemark,
    },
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
      promise: { durability: 'none' },
      source: 'https://cassandra.apache.org/doc/latest/architecture/guarantees.html',
      remark: oneReplicaRemark,
    },
    {
      promise: { durability: 'power-loss' },
      source: 'https://cwiki.apache.org/confluence/display/CASSANDRA2/ArchitectureCommitLog',
      whenAll: setting('commitlog_sync', 'batch'),
    },
    {
      promise: { reads: 'eventual' },
      source: 'https://cassandra.apache.org/doc/latest/architecture/guarantees.html',
      remark: quorumRemark,
    },
  ],
  variants: [scylladb],
};

export const minio: Product = {
  title: 'MinIO',
  repositories: ['minio/minio'],
  client: 'program',
  images: 'minio',
  port: 9000,
  promises: [
    {
      promise: { reads: 'read-after-write' },
      source: 'https://github.com/minio/minio/blob/master/docs/distributed/README.md',
      remark: 'On file systems such as XFS, ZFS or Btrfs, but not on ext4.',
    },
  ],
};

export const couchdb: Product = {
  title: 'CouchDB',
  repositories: ['apache/couchdb'],
  client: 'http',
  images: 'couchdb',
  port: 5984,
  officialImages: ['couchdb'],
  promises: [
    {
      promise: { durability: 'power-loss' },
      source: 'https://docs.couchdb.org/en/stable/intro/overview.html',
    },
    {
      promise: { reads: 'eventual' },
      source: 'https://docs.couchdb.org/en/stable/cluster/theory.html',
      remark: 'A node without a quorum keeps serving reads and writes.',
    },
    {
      promise: { partitions: 'may-lose-writes' },
      source: 'https://docs.couchdb.org/en/stable/replication/conflicts.html',
      remark: 'It keeps conflicting revisions, but a plain read may return the earlier one.',
    },
  ],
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
  promises: [
    {
      promise: { durability: 'power-loss' },
      source:
        'https://www.elastic.co/guide/en/elasticsearch/reference/7.8/index-modules-translog.html',
      remark: 'Unless the translog of your index is asynchronous.',
    },
    {
      promise: { reads: 'eventual' },
      source:
        'https://www.elastic.co/docs/deploy-manage/distributed-architecture/reading-and-writing-documents',
      remark: 'An isolated primary keeps serving reads.',
    },
  ],
  variants: [{ title: 'OpenSearch', images: 'opensearch' }],
};

export const qdrant: Product = {
  title: 'Qdrant',
  repositories: ['qdrant/qdrant'],
  client: 'http',
  images: 'qdrant',
  port: 6333,
  promises: [
    {
      promise: { reads: 'eventual' },
      source: 'https://qdrant.tech/documentation/scaling/consistency-guarantees/',
      remark:
        'Unless your writes ask for an ordering, concurrent ones may leave the replicas different.',
    },
  ],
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
