/** The stores that keep configuration, locks and leases. */
import type { Product } from './product.ts';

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
  promises: [
    {
      promise: { durability: 'power-loss' },
      source: 'https://etcd.io/docs/v3.5/learning/api_guarantees/',
    },
    {
      promise: { reads: 'linearizable' },
      source: 'https://etcd.io/docs/v3.5/learning/api_guarantees/',
    },
    { promise: { watches: true }, source: 'https://etcd.io/docs/v3.5/learning/api_guarantees/' },
    { promise: { failover: true }, source: 'https://etcd.io/docs/v3.5/op-guide/failures/' },
  ],
};

export const zookeeper: Product = {
  title: 'ZooKeeper',
  repositories: ['apache/zookeeper'],
  client: 'zookeeper',
  images: 'zookeeper',
  programs: String.raw`zkServer\.sh zookeeper-server-start(\.sh)?`,
  variables: /^(ZOO_MY_ID|ZOO_SERVERS|ZOOKEEPER_SERVER_ID)$/,
  logs: 'zookeeper',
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
    },
    {
      promise: { failover: true },
      source: 'https://zookeeper.apache.org/doc/current/zookeeperOver.html',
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
      promise: { failover: true },
      source: 'https://developer.hashicorp.com/consul/docs/architecture/consensus',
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
};

export const hazelcast: Product = {
  title: 'Hazelcast',
  repositories: ['hazelcast/hazelcast'],
  client: 'program',
  images: 'hazelcast',
  port: 5701,
};
