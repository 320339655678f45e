/** The stores that keep configuration, locks and leases. */
import type { Product, SourcedSetting } from './product.ts';
import { anyOf, enabled, setting, variedSettings } from './settings.ts';

/** With such a file, etcd ignores its variables. Bitnami's image finds a mounted one by itself. */
const etcdConfigFile = /config.file\b|^listen-client-urls:/im;

const etcdVariables = (
  prefix: string,
  values: Readonly<Record<string, readonly string[]>>,
  conditions: Pick<SourcedSetting, 'tags' | 'unless'> = {},
): SourcedSetting[] =>
  variedSettings(
    'https://etcd.io/docs/v3.5/op-guide/configuration/',
    (name) => `${prefix}${name.toUpperCase().replaceAll('-', '_')}={}`,
    values,
    { unless: etcdConfigFile, ...conditions },
  );

const compactionBatch = { 'compaction-batch-limit': ['1'] };

export const etcd: Product = {
  title: 'etcd',
  repositories: ['etcd-io/etcd'],
  client: 'etcd',
  images: 'etcd',
  programs: 'etcd',
  variables: /^ETCD_(INITIAL_CLUSTER|LISTEN_)/,
  logs: 'etcd-raft',
  port: 2379,
  portSetting: /listen.client.urls[=: ]+\S*?:(\d+)/i,
  onlyTls: /listen.client.urls\W+https:(?!\S*http:)/i,
  servers: {
    etcd: { name: /^etcd$/, movedBy: /listen-client-urls$/, peers: [2380] },
  },
  plainImages: { names: ['etcd'], probe: 'etcd' },
  stock: {
    rank: 7,
    title: 'etcd',
    example: 'etcd-lock',
    images: ['etcd'],
    drivers: ['etcd3'],
    install: 'apt-get install etcd-server',
  },
  standalone: { program: 'etcd', debianPackage: 'etcd-server', dataOptions: ['data-dir'] },
  logins: [{ password: '^ETCD_ROOT_PASSWORD=' }],
  addressWords: 'etcd',
  // A backend-batch-limit of 1 would commit each change at once, which hides the bugs of a crash.
  varied: [
    ...etcdVariables('ETCD_', { 'snapshot-count': ['5', '100000'] }),
    ...etcdVariables('ETCD_EXPERIMENTAL_', compactionBatch, { tags: /^v?3\.[45]\b/ }),
    ...etcdVariables('ETCD_', compactionBatch, { tags: /^v?3\.([6-9]|\d\d)\b/ }),
    // Five times the default heartbeat is the least that etcd accepts.
    ...etcdVariables(
      'ETCD_',
      { 'election-timeout': ['500'] },
      { unless: anyOf(etcdConfigFile, /heartbeat.interval/) },
    ),
  ],
  promises: [
    {
      promise: { durability: 'power-loss' },
      source: 'https://etcd.io/docs/v3.5/learning/api_guarantees/',
      isTested: true,
    },
    {
      promise: { durability: 'kill' },
      source: 'https://github.com/etcd-io/etcd/blob/main/server/embed/config.go',
      remark: 'With --unsafe-no-fsync, it never syncs.',
      when: enabled('unsafe-no-fsync'),
    },
    {
      promise: { reads: 'linearizable' },
      source: 'https://etcd.io/docs/v3.5/learning/api_guarantees/',
      isTested: true,
    },
    {
      promise: { watches: true },
      source: 'https://etcd.io/docs/v3.5/learning/api_guarantees/',
      isTested: true,
    },
    {
      promise: { failover: true },
      source: 'https://etcd.io/docs/v3.5/op-guide/failures/',
      isTested: true,
    },
  ],
};

const zookeeperProperties = (
  values: Readonly<Record<string, readonly string[]>>,
  unless?: RegExp,
): SourcedSetting[] =>
  variedSettings(
    'https://zookeeper.apache.org/doc/current/zookeeperAdmin.html#sc_advancedConfiguration',
    (name) => `JAVA_TOOL_OPTIONS+=-Dzookeeper.${name}={}`,
    values,
    { unless },
  );

export const zookeeper: Product = {
  title: 'ZooKeeper',
  repositories: ['apache/zookeeper'],
  client: 'zookeeper',
  images: 'zookeeper',
  programs: String.raw`zkServer\.sh zookeeper-server-start(\.sh)?`,
  variables: /^(ZOO_MY_ID|ZOO_SERVERS|ZOOKEEPER_SERVER_ID)$/,
  logs: 'zookeeper',
  varied: [
    // Only Bitnami's image has this variable. It writes both into zoo.cfg, which takes precedence.
    ...zookeeperProperties({ snapCount: ['20'], preAllocSize: ['16'] }, /^ZOO_SERVER_ID=/m),
    ...zookeeperProperties({ maxBatchSize: ['1'], globalOutstandingLimit: ['10'] }),
  ],
  port: 2181,
  portSetting: /^(?:ZOOKEEPER_CLIENT_PORT|ZOO_PORT(?:_NUMBER)?|clientPort)=(\d+)/m,
  servers: {
    zookeeper: {
      name: /^(cp-)?zookeeper$/,

      movedBy: /^((zookeeper-)?client-port|zoo-port-number)$/,
      peers: [3888, 2888],
    },
  },
  plainImages: { names: ['zookeeper', 'cp-zookeeper'], probe: 'zookeeper' },
  officialImages: ['zookeeper'],
  addressWords: 'zookeeper',
  promises: [
    {
      promise: { durability: 'power-loss' },
      source: 'https://zookeeper.apache.org/doc/current/zookeeperOver.html',
      isTested: true,
    },
    {
      promise: { durability: 'kill' },
      source: 'https://zookeeper.apache.org/doc/current/zookeeperAdmin.html',
      remark: 'With forceSync=no, it acknowledges before it syncs.',
      when: setting('force_sync', 'no'),
    },
    {
      promise: { failover: true },
      source: 'https://zookeeper.apache.org/doc/current/zookeeperOver.html',
      isTested: true,
    },
  ],
};

export const consul: Product = {
  title: 'Consul',
  repositories: ['hashicorp/consul'],
  client: 'http',
  images: 'consul',
  port: 8500,
  portSetting: /-http-port[= ](\d+)/,
  servers: {
    consul: { name: /^consul$/, movedBy: /^http-port$/, peers: [8300, 8301] },
  },
  officialImages: ['consul'],
  promises: [
    {
      promise: { durability: 'power-loss' },
      source: 'https://developer.hashicorp.com/consul/docs/architecture/consensus',
    },
    {
      promise: { durability: 'none' },
      source: 'https://developer.hashicorp.com/consul/commands/agent',
      remark: 'With -dev, it keeps its data in memory.',
      when: enabled('dev'),
    },
    {
      promise: { failover: true },
      source: 'https://developer.hashicorp.com/consul/docs/architecture/consensus',
    },
    {
      promise: { reads: 'eventual' },
      source: 'https://developer.hashicorp.com/consul/api-docs/features/consistency',
      remark:
        "By default, a replaced leader may serve old values. If your reads have ?consistent, promise 'linearizable'.",
    },
  ],
};

export const vault: Product = {
  title: 'Vault',
  repositories: ['hashicorp/vault', 'openbao/openbao'],
  client: 'http',
  images: 'vault openbao',
  port: 8200,
  officialImages: ['vault'],
  variants: [{ title: 'OpenBao', images: 'openbao' }],
};

export const hazelcast: Product = {
  title: 'Hazelcast',
  repositories: ['hazelcast/hazelcast'],
  client: 'program',
  images: 'hazelcast',
  port: 5701,
  promises: [
    {
      promise: { durability: 'none' },
      source: 'https://docs.hazelcast.com/hazelcast/latest/architecture/data-partitioning',
      remark:
        'Its maps and queues are in memory, and their backups may lag. Only its CP Subsystem promises more.',
    },
    {
      promise: { reads: 'eventual' },
      source: 'https://docs.hazelcast.com/hazelcast/latest/architecture/data-partitioning',
    },
    {
      promise: { partitions: 'may-lose-writes' },
      source:
        'https://docs.hazelcast.com/hazelcast/latest/network-partitioning/split-brain-recovery',
      remark: 'Both sides of a partition accept writes, and the merge keeps one value of each key.',
    },
  ],
};
