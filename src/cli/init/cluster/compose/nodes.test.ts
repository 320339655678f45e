import { expect, test } from 'vitest';
import { drafted, thrice } from '../drafted.fixture.ts';

/** A service with `#` in it stands for three. */
const compose = (...services: string[]): string =>
  `services:\n${services.map((each) => (each.includes('#') ? thrice(`  ${each}`) : `  ${each}\n`)).join('')}`;

const etcd = 'etcd#: { image: etcd, command: etcd --initial-cluster a=http://etcd1:2380 }';

test.each<[string, string[], string[]]>([
  ['etcd', [etcd], ["clients: 'etcd'", "stockClient: 'etcd'", 'npx dsp try']],
  ['ZooKeeper', ['zoo#: { image: zookeeper }'], ["stockClient: 'zookeeper'"]],
  [
    'Kafka, and not its ZooKeeper or its console',
    [
      'zoo#: { image: confluentinc/cp-zookeeper }',
      'ui: { image: provectuslabs/kafka-ui, ports: [8080] }',
      `b#: { image: confluentinc/cp-kafka, ports: [909#], depends_on: [zoo1], environment:
        { KAFKA_ADVERTISED_LISTENERS: "OUT://localhost:909#,IN://b#:1909#" } }`,
    ],
    ["exclude: ['ui']", 'clients | b | Kafka: port 19091, 19092, 19093', '@platformatic/kafka@'],
  ],
  [
    "Kafka's brokers, and not its controllers",
    [
      'c#: { image: apache/kafka, environment: { KAFKA_PROCESS_ROLES: controller } }',
      'b#: { image: apache/kafka, environment: { KAFKA_PROCESS_ROLES: broker } }',
    ],
    ["compose: 'compose.yml'", "clients: 'b'"],
  ],
  [
    'Patroni, whose image also runs etcd and a proxy',
    [
      'dcs#: { image: ha, command: etcd --name dcs# }',
      'lb: { image: ha, command: haproxy, ports: [5000] }',
      'pg#: { image: ha, environment: { PATRONI_NAME: pg#, PATRONI_SUPERUSER_PASSWORD: open } }',
    ],
    ["exclude: ['lb']", 'pg | PostgreSQL: port 5432', "{ name: 'postgresql', password: 'open' }"],
  ],
  [
    'a Redis Cluster, with the job that creates it',
    [
      'r#: { image: redis, command: redis-server --port 700# --cluster-enabled yes }',
      'join: { image: redis, command: sh -c "echo yes | redis-cli --cluster create r1:7001" }',
      'shell: { image: redis, command: sleep infinity }',
    ],
    [
      "join: { job: true, dependsOn: ['r'] }, // GUESS",
      "exclude: ['shell']",
      "'redis-cluster'",
      "runtime: 'docker'",
    ],
  ],
  [
    'the job that creates a Redis Cluster, if the file has none',
    ['r#: { image: redis, command: --cluster-enabled yes }'],
    ["'--cluster', 'create', 'r1:6379', 'r2:6379', 'r3:6379'", "network: 'own'"],
  ],
  [
    'Redis with its Sentinels',
    [
      'main: { image: redis, command: redis-server --requirepass open }',
      'watch#: { image: bitnami/redis-sentinel, environment: { REDIS_MASTER_HOST: main } }',
    ],
    ['main, watch | Redis: port 6379, 26379', "{ name: 'redis', password: 'open' }"],
  ],
  [
    'CockroachDB',
    [
      'roach#: { image: cockroachdb/cockroach, command: start --join=roach1, ports: [8080] }',
      'first: { image: cockroachdb/cockroach, command: init --host=roach1 }',
    ],
    ['port 26257', "user: 'root'", 'first: { job: true'],
  ],
  [
    'NATS',
    ['n#: { image: nats }', 'box: { image: natsio/nats-box }'],
    ["'nats'", 'JetStream is off'],
  ],
  ['a single database', ['db: { image: postgres }'], ["compose: 'compose.yml'", "'postgresql'"]],
  [
    'MongoDB, which has no stock client',
    ['m#: { image: mongo }'],
    ["clients: 'm'", 'clientProgram('],
  ],
  [
    'an unknown store on top of etcd',
    [etcd, 'kv#: { image: acme/kv, command: --raft :7000 --http :8080 --join kv1:7000 }'],
    ["clients: 'kv', // GUESS: they serve clients at port 8080", 'httpClient('],
  ],
])('drafts %s', (_, services, expected) => {
  const { text, rows } = drafted({ 'compose.yml': compose(...services) });
  for (const part of expected) expect(text + rows).toContain(part);
});

test('reads a password of .env at run time, and copies none', () => {
  const files = (password: string) => ({
    'compose.yml': compose(
      `db#: { image: mariadb, environment: { MARIADB_ROOT_PASSWORD: "${password}" } }`,
    ),
    '.env': 'SECRET=hunter2',
  });
  expect(drafted(files('$SECRET')).text).toContain("password: envFile('.env')['SECRET']");
  for (const password of ['$SECRET', 'a-$SECRET'])
    expect(JSON.stringify(drafted(files(password)))).not.toContain('hunter2');
});

test.each([
  { 'compose.yml': compose(etcd, 'shop: { build: ., ports: [3000] }'), Dockerfile: 'FROM node' },
  { 'compose.yml': compose(etcd), 'server.js': 'app.listen(3000)' },
  { 'deploy/etcd.yml': compose(etcd), 'server.js': 'app.listen(3000)' },
])('a web service that uses a cluster stays a service, unless --client says otherwise', (files) => {
  const { text, rows } = drafted(files);
  expect(text).toContain('defineWorkload');
  expect(rows).toContain('--client etcd | to test that cluster itself');
  expect(drafted(files, { client: 'etcd' }).text).toContain("stockClient: 'etcd'");
});

test('prefers a cluster to a single server, lists the other files, and takes a named one', () => {
  const files = {
    'compose.yml': compose('one: { image: etcd }'),
    'ops/ha/three.yaml': compose(etcd),
  };
  const { text, rows } = drafted(files);
  expect(text).toContain("compose: 'ops/ha/three.yaml'");
  expect(rows).toContain('npx dsp init --compose compose.yml');
  expect(drafted(files, { compose: 'compose.yml' }).text).toContain("clients: 'one'");
});

test('a Raft store is not replaced by the etcd that it is compared with', () => {
  expect(drafted({ 'raft/log.go': '', 'compare/etcd.yml': compose(etcd) }).text).not.toContain(
    'etcd',
  );
});
