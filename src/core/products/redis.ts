/** Redis, and the servers that speak its protocol. */
import type { Product, SourcedPromise, SourcedSetting, Variant } from './product.ts';
import { variedSettings } from './settings.ts';

const hasSentinels = /sentinel/i;
const isSharded = /cluster.enabled\W+yes|^(REDIS|VALKEY)_NODES=/im;

const asynchronousReplication = (source: string): SourcedPromise[] => [
  {
    promise: { durability: 'none' },
    source,
    remark: 'Replication is asynchronous, so a failover loses acknowledged writes.',
  },
  { promise: { partitions: 'may-lose-writes' }, source },
];

const asFlag = (name: string): string => `--${name} {}`;

const variedAt = (source: string): SourcedSetting[] => [
  ...variedSettings(source, asFlag, {
    'repl-backlog-size': ['16384'],
    'repl-diskless-sync': ['no', 'yes'],
    'auto-aof-rewrite-min-size': ['4096'],
  }),
  // Redis refuses to start with it before version 6.
  ...variedSettings(source, asFlag, { 'repl-diskless-load': ['swapdb'] }, { tags: /^(?![1-5]\b)/ }),
];

const valkey: Variant = {
  varied: variedAt('https://github.com/valkey-io/valkey/blob/unstable/valkey.conf'),
  title: 'Valkey',
  images: 'valkey',
  programs: 'valkey-(server|sentinel)',
  promises: [
    ...asynchronousReplication('https://valkey.io/topics/sentinel/'),
    {
      promise: { failover: true },
      source: 'https://valkey.io/topics/sentinel/',
      when: hasSentinels,
    },
    {
      promise: { failover: true },
      source: 'https://valkey.io/topics/cluster-spec/',
      when: isSharded,
    },
  ],
};

const keydb: Variant = {
  title: 'KeyDB',
  images: 'keydb',
  programs: 'keydb-(server|sentinel)',
  promises: [
    ...asynchronousReplication('https://github.com/Snapchat/KeyDB/blob/main/keydb.conf'),
    {
      promise: { failover: true },
      source: 'https://github.com/Snapchat/KeyDB/blob/main/sentinel.conf',
      when: hasSentinels,
    },
  ],
};

const dragonfly: Variant = {
  title: 'Dragonfly',
  images: 'dragonfly',
  promises: [
    {
      promise: { durability: 'none' },
      source: 'https://www.dragonflydb.io/docs/managing-dragonfly/aof',
      remark: 'It saves snapshots, and has no log of its writes.',
    },
  ],
};

const sentinelPage = 'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/';

export const redis: Product = {
  title: 'Redis',
  repositories: ['redis/redis', 'valkey-io/valkey'],
  client: 'redis',
  images: 'redis valkey keydb dragonfly',
  programs: '(redis|valkey|keydb)-(server|sentinel)',
  variables: /^(REDIS|VALKEY)_REPLICATION_MODE$/,
  port: 6379,
  takesFlags: /^(redis|valkey)(-server|-sentinel)?$/,
  onlyTls: /(?<![\w-])-{0,2}port[= ]+"?0\b/,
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
  // A password may have a `#`.
  confComments: 'hash-lines',
  promises: [
    ...asynchronousReplication(sentinelPage),
    { promise: { failover: true }, source: sentinelPage, when: hasSentinels, isTested: true },
    {
      promise: { failover: true },
      source: 'https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/',
      when: isSharded,
    },
  ],
  varied: variedAt('https://github.com/redis/redis/blob/unstable/redis.conf'),
  variants: [dragonfly, keydb, valkey],
};
