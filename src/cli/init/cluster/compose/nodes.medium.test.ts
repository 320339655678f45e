import { expect, test } from 'vitest';
import { compose, drafted, thrice } from '../drafted.fixture.ts';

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
    ["exclude: ['lb']", 'pg | Patroni: port 5432', "{ name: 'postgresql', password: 'open' }"],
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
  [
    'the initialisation of CockroachDB',
    ['r#: { image: cockroachdb/cockroach, command: start --insecure --join=r1 }'],
    ["'init', '--insecure', '--host=r1:26257'"],
  ],
  [
    'a Redis Cluster of replicas',
    ['r: { image: redis, command: --cluster-enabled yes, scale: 3 }'],
    ["'r-1:6379', 'r-2:6379', 'r-3:6379'"],
  ],
  [
    'ports from a variable',
    ['r#: { image: acme/redis, ports: [700#], environment: [REDIS_PORT=700#] }'],
    ['port 7001, 7002, 7003'],
  ],
  [
    'no port from a variable that the image ignores',
    ['r#: { image: redis, ports: [700#], environment: [REDIS_PORT=700#] }'],
    ['Redis: port 6379\n'],
  ],
  [
    'Consul',
    ['c#: { image: consul, command: agent -server -retry-join c1 }'],
    ["CONSUL_CLIENT: '-client=0.0.0.0'", '?raw&consistent'],
  ],
  ['rqlite', ['r#: { image: rqlite/rqlite }'], ['/db/query?level=strong']],
  [
    'usable names for roles',
    ['controller-#: { image: apache/kafka }', 'Log0#Server: { image: apache/kafka }'],
    ['role | controllers (3', 'role | LogServer (3'],
  ],
  [
    'no clients for a witness or a shell',
    [
      'db#: { image: acme/mysql }',
      'witness: { image: acme/mysql }',
      'sh: { image: acme/mysql-shell }',
    ],
    ["clients: 'db'", 'sh: { job: true'],
  ],
  [
    'warnings about what the file leaves open',
    ['r: { image: redis, command: --replicaof 10.1.2.3 6379 $EXTRA_FLAGS }'],
    ['not set: EXTRA_FLAGS', 'r is a single node', 'no service has the address 10.1.2.3'],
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

test.each<[string, Record<string, string>, string[]]>([
  [
    'an image that is built by hand, in a file of version 1',
    {
      'lab/docker-compose.yml': thrice(
        'db#:\n  image: trio\n  net: host\n  ports: [900#]\n  environment: [MYSQL_PORT=900#]',
      ),
      'box/Makefile': 'NAME := trio\nall:\n\tdocker build -t $(NAME) .',
      'box/Dockerfile': 'FROM debian\nCMD ["mysqld"]',
    },
    ['built from box/Dockerfile', 'MySQL: port 9001, 9002, 9003'],
  ],
  [
    'a password in the start script of such an image',
    {
      'compose.yml': compose('pg#: { image: my-patroni }'),
      Dockerfile: 'FROM postgres\nCOPY *.sh /\nCMD /start.sh',
      'start.sh': 'export PATRONI_SUPERUSER_PASSWORD=open',
    },
    ["password: 'open'"],
  ],
  [
    'Sentinels in another file',
    {
      'data/compose.yml': compose('r#: { image: redis }'),
      'watch/compose.yml': compose('sentinel#: { image: redis, command: redis-sentinel s.conf }'),
    },
    ["'data/compose.dsp.yaml'", "clients: ['r', 'sentinel']"],
  ],
  [
    'a file for each member',
    { 'a.yml': compose('z1: { image: zookeeper }'), 'b.yml': compose('z2: { image: zookeeper }') },
    ['z (2 nodes)'],
  ],
  [
    'an application that only demonstrates it',
    {
      'README.md': '# An etcd cluster',
      'compose.yml': compose(etcd, 'app: { build: demo, ports: [3000] }'),
      'demo/Dockerfile': 'FROM node',
    },
    ["exclude: ['app']"],
  ],
  [
    'a job whose script is mounted under another name',
    {
      'compose.yml': compose(
        'db#: { image: acme/mysql }',
        'last: { image: acme/mysql, entrypoint: /go, volumes: ["./go.sh:/go"] }',
      ),
      'go.sh': 'mysqlsh -f create.js',
    },
    ['last: { job: true'],
  ],
])('drafts a cluster with %s', (_, files, expected) => {
  const { text, rows } = drafted(files);
  for (const part of expected) expect(text + rows).toContain(part);
});
