/** The brokers of messages. */
import type { Product, SourcedPromise, Variant } from './product.ts';
import { anyOf, enabled, off, on, setting, variedSettings } from './settings.ts';

export const nats: Product = {
  title: 'NATS',
  repositories: ['nats-io/nats-server'],
  client: 'nats',
  images: 'nats',
  programs: 'nats-server',
  port: 4222,
  portSetting: /(?:(?<!\S)--?p(?:ort)?[= ]|^port\s*[:=]\s*|^listen\s*[:=].*:)(\d+)/m,
  servers: {
    nats: {
      name: /^nats(-server)?$/,
      movedBy: /^(p|port)$/,
      // In its file, the sections for routes and gateways have a `port` too.
      isMovedOnlyByFlags: true,
      peers: [6222],
    },
  },
  plainImages: { names: ['nats'], probe: 'nats' },
  stock: {
    rank: 6,
    title: 'NATS',
    example: 'nats',
    images: ['nats'],
    drivers: ['@nats-io/transport-node', '@nats-io/jetstream', 'nats'],
    install: 'apt-get install nats-server',
  },
  standalone: {
    program: 'nats-server',
    debianPackage: 'nats-server',
    dataOptions: ['store_dir', 'sd'],
    required: /^--?(js|jetstream)$/,
  },
  requires: {
    // An indented `jetstream: enabled` only allows an account to use it.
    setting: /-js\b|-jetstream|^jetstream|jetstream\W*\{/im,
    problem: 'JetStream is off',
    remedy: 'the stock client needs it: add --jetstream to each server',
  },
  hasPeerLogins: true,
  logins: [
    { user: '--user[= ]', password: '--pass[= ]' },
    { token: '--auth[= ]' },
    {
      user: String.raw`\buser(?:name)?"? *[:=] *`,
      password: String.raw`\bpass(?:word)?"? *[:=] *`,
    },
    { token: String.raw`\btoken"? *[:=] *` },
  ],
  officialImages: ['nats', 'nats-streaming'],
  addressWords: 'nats',
  confComments: 'hash-or-slashes',
  promises: [
    {
      promise: { durability: 'kill' },
      source: 'https://docs.nats.io/nats-concepts/jetstream',
      remark: 'It acknowledges before it syncs, unless sync_interval is always on every server.',
      isTested: true,
    },
    {
      promise: { durability: 'power-loss' },
      source: 'https://docs.nats.io/nats-concepts/jetstream',
      whenAll: anyOf(setting('sync_interval', 'always'), setting('sync', 'always')),
    },
    {
      promise: { failover: true },
      source: 'https://docs.nats.io/nats-concepts/jetstream',
      isTested: true,
    },
  ],
  // The predecessor of JetStream has another protocol and another store.
  variants: [{ title: 'NATS Streaming', images: 'nats-streaming' }],
};

const unsyncedRedpanda: SourcedPromise = {
  promise: { durability: 'minority-kill' },
  source: 'https://docs.redpanda.com/streaming/26.1/reference/rpk/rpk-redpanda/rpk-redpanda-mode/',
  remark:
    'In developer mode, in which it is installed, or with write caching, it acknowledges before it syncs.',
};

const redpanda: Variant = {
  title: 'Redpanda',
  images: 'redpanda',
  programs: 'redpanda',
  promises: [
    unsyncedRedpanda,
    {
      promise: { durability: 'power-loss' },
      source: 'https://docs.redpanda.com/streaming/26.1/develop/produce-data/configure-producers',
      remark: 'In production mode, it syncs each write with acks=all.',
      whenAll: anyOf(setting('developer_mode', off), setting('mode', 'prod|production')),
    },
    {
      ...unsyncedRedpanda,
      when: anyOf(
        setting('mode', 'dev-container|dev|development'),
        setting('write_caching_default', on),
        enabled('unsafe-bypass-fsync'),
      ),
    },
    {
      promise: { failover: true },
      source:
        'https://github.com/redpanda-data/docs/blob/main/modules/get-started/pages/architecture.adoc',
    },
  ],
};

const uncleanElections = setting('unclean.leader.election.enable', on);

export const kafka: Product = {
  title: 'Kafka',
  repositories: ['apache/kafka', 'redpanda-data/redpanda'],
  client: 'kafka',
  images: 'kafka cp-server confluent-local redpanda',
  programs: String.raw`kafka-server-start(\.sh)? redpanda`,
  variables: /^KAFKA_(CFG_)?(BROKER_ID|NODE_ID|PROCESS_ROLES|ADVERTISED_)/,
  port: 9092,
  backEnd: /process.roles=controller\s*$/im,
  servers: {
    kafka: { name: /^((cp-)?kafka(-native)?|cp-server|redpanda)$/ },
  },
  plainImages: { names: ['kafka', 'cp-kafka'], probe: 'kafka' },
  stock: {
    rank: 5,
    title: 'Kafka',
    example: 'kafka',
    images: ['kafka', 'kafka-native', 'cp-kafka', 'cp-server'],
    drivers: ['kafkajs', '@confluentinc/kafka-javascript', '@platformatic/kafka'],
    install: 'unpack https://kafka.apache.org/downloads and put its bin on PATH',
  },
  logins: [{ user: '^KAFKA_CLIENT_USERS=', password: '^KAFKA_CLIENT_PASSWORDS=' }],
  addressWords: 'kafka',
  promises: [
    {
      promise: { durability: 'minority-kill' },
      source: 'https://kafka.apache.org/documentation/#replication',
      remark: 'It acknowledges before it syncs, and needs one in-sync replica to stay alive.',
      isTested: true,
    },
    {
      promise: { durability: 'none' },
      source: 'https://kafka.apache.org/documentation/#design_uncleanleader',
      remark: 'An unclean election may choose a replica that lacks acknowledged records.',
      when: uncleanElections,
    },
    {
      promise: { partitions: 'may-lose-writes' },
      source: 'https://kafka.apache.org/documentation/#design_uncleanleader',
      when: uncleanElections,
    },
    {
      promise: { failover: true },
      source: 'https://kafka.apache.org/documentation/#replication',
      isTested: true,
    },
  ],
  variants: [redpanda],
};

const quorumQueues = setting('default_queue_type', 'quorum');

export const rabbitmq: Product = {
  title: 'RabbitMQ',
  repositories: ['rabbitmq/rabbitmq-server'],
  client: 'program',
  images: 'rabbitmq',
  programs: 'rabbitmq-server',
  port: 5672,
  servers: {
    rabbitmq: { name: /^rabbitmq$/, peers: [4369, 25_672] },
  },
  plainImages: { names: ['rabbitmq'], probe: 'rabbitmq', dataFolder: '/var/lib/rabbitmq' },
  officialImages: ['rabbitmq'],
  addressWords: 'amqp amqps pyamqp rabbit rabbitmq',
  varied: variedSettings(
    'https://github.com/rabbitmq/ra/blob/main/src/ra_system.erl',
    (name) => `RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS+=-ra ${name} {}`,
    { wal_max_entries: ['50'], segment_max_entries: ['16'] },
  ),
  promises: [
    {
      promise: { durability: 'none' },
      source: 'https://www.rabbitmq.com/docs/classic-queues',
      remark:
        "A default queue is not replicated. With quorum queues and confirms, promise 'power-loss' and failover.",
    },
    {
      promise: { durability: 'power-loss' },
      source: 'https://www.rabbitmq.com/docs/quorum-queues#data-safety',
      remark: 'For quorum queues, with publisher confirms.',
      whenAll: quorumQueues,
      isTested: true,
    },
    {
      promise: { failover: true },
      source: 'https://www.rabbitmq.com/docs/reliability',
      whenAll: quorumQueues,
      isTested: true,
    },
    {
      promise: { delivery: 'at-least-once' },
      source: 'https://www.rabbitmq.com/docs/reliability',
      isTested: true,
    },
  ],
};
