import { describe, expect, test } from 'vitest';
import { compose, drafted, thrice } from './drafted.fixture.ts';

type Files = Readonly<Record<string, string>>;

const draftOf = (files: Files) => drafted(files, { kind: 'cluster' });

/** The lines of `promises` that are not comments. */
function promisesOf(files: Files): string[] {
  const block = /^ {2}promises: \{\n([^]*?)^ {2}\},/m.exec(draftOf(files).text)?.[1] ?? '';
  return Array.from(block.matchAll(/^ {4}(\w.*),$/gm), ([, line]) => line!);
}

const nodes = (image: string, fields: string, files: Files = {}): Files => ({
  'compose.yaml': compose(`n#: { image: '${image}', ${fields} }`),
  ...files,
});
const started = (image: string, command: string): Files => nodes(image, `command: '${command}'`);
const configured = (image: string, name: string, content: string): Files =>
  nodes(image, `volumes: ['./${name}:/etc/${name}']`, { [name]: content });

describe('a variant has its own promises', () => {
  test.for<[string, Files, string, string]>([
    [
      'Redpanda',
      started('redpandadata/redpanda', 'redpanda start --set redpanda.developer_mode=false'),
      "durability: 'power-loss'",
      'kafka.apache',
    ],
    [
      'ScyllaDB',
      started('scylladb/scylla', '--seeds=n1'),
      "durability: 'none'",
      'cassandra.apache',
    ],
    [
      'Valkey',
      started('valkey/valkey', 'redis-server --cluster-enabled yes'),
      'failover: true',
      'redis.io',
    ],
    [
      'Dragonfly',
      started('dragonflydb/dragonfly', '--replicaof n1:6379'),
      "durability: 'none'",
      'redis.io',
    ],
    ['Galera', started('mariadb', '--wsrep-on=ON'), "isolation: 'read-committed'", 'dev.mysql'],
    ['MariaDB', started('mariadb', '--wsrep-on=OFF'), "isolation: 'serializable'", 'dev.mysql'],
    [
      'repmgr',
      nodes('bitnami/postgresql-repmgr', 'environment: { REPMGR_PARTNER_NODES: n1 }'),
      'failover: true',
      'patroni',
    ],
    [
      'Valkey',
      { Procfile: thrice('n#: A=1 valkey-server --port 700#') },
      "durability: 'none'",
      'redis.io',
    ],
  ])('%s', ([title, files, promise, otherSource]) => {
    const { text, rows } = draftOf(files);
    expect(promisesOf(files)).toContain(promise);
    expect(rows).toContain(`the documents of ${title};`);
    expect(text).not.toContain(otherSource);
  });

  test('also in a checkout of its source', () => {
    const origin = '[remote "origin"]\nurl = https://github.com/redpanda-data/redpanda.git\n';
    const { text, rows } = draftOf({ '.git/config': origin });
    expect(text).toContain('docs.redpanda.com');
    expect(rows).toContain('product | Redpanda');
  });

  test('one whose promises are unknown inherits none, and the draft says so', () => {
    const files = started('opensearchproject/opensearch', 'opensearch');
    expect(promisesOf(files)).toEqual([]);
    expect(draftOf(files).rows).toContain('warning | dsp does not know what OpenSearch promises');
  });

  test('a host that is named after a variant does not make one', () => {
    expect(draftOf(started('redis', 'redis-server --replicaof valkey 6379')).text).toContain(
      'redis.io',
    );
  });
});

describe('settings', () => {
  const group = '--group-replication-single-primary-mode';
  const nats = (line: string): Files =>
    configured('nats', 'nats.conf', `jetstream {\n${line}\n}\n`);
  const patroni = (lines: string): Files => configured('acme/patroni', 'patroni.yml', lines);

  test.for<[string, Files]>([
    ['clockSkewMsMax: 350', started('cockroachdb/cockroach', 'start --join=n1')],
    ['clockSkewMsMax: 175', started('cockroachdb/cockroach', 'start --max-offset=250ms')],
    ['clockSkewMsMax: 1050', started('cockroachdb/cockroach', 'start --max-offset 1.5s')],
    [
      'clockSkewMsMax: 90',
      started('yugabytedb/yugabyte', 'yb-tserver --max_clock_skew_usec=100000'),
    ],
    [
      "durability: 'power-loss'",
      started('yugabytedb/yugabyte', 'yb-tserver --durable_wal_write=true'),
    ],
    ["durability: 'power-loss'", started('yugabytedb/yugabyte', 'yb-tserver --durable_wal_write')],
    [
      "durability: 'minority-power-loss'",
      started('yugabytedb/yugabyte', 'yb-tserver --durable_wal_write=false'),
    ],
    [
      "durability: 'minority-power-loss'",
      started('yugabytedb/yugabyte', 'yb-tserver --interval_durable_wal_write_ms=1'),
    ],
    [
      "durability: 'minority-kill'",
      started('redpandadata/redpanda', 'redpanda start --mode dev-container'),
    ],
    [
      "durability: 'none'",
      nodes('apache/kafka', "environment: { KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: 'true' }"),
    ],
    ["isolation: 'read-committed'", started('mysql', `${group}=OFF`)],
    ["isolation: 'serializable'", started('mysql', `${group}=ON`)],
    ["durability: 'kill'", configured('mysql', 'my.cnf', 'innodb_flush_log_at_trx_commit = 2\n')],
    [
      "durability: 'power-loss'",
      configured('mysql', 'my.cnf', ';innodb_flush_log_at_trx_commit = 2\n'),
    ],
    ["durability: 'kill'", started('postgres', 'postgres -c fsync=off')],
    ["durability: 'kill'", started('quay.io/coreos/etcd', 'etcd --unsafe-no-fsync')],
    [
      "durability: 'kill'",
      nodes('zookeeper', 'environment: { JVMFLAGS: -Dzookeeper.forceSync=no }'),
    ],
    [
      'failover: false',
      nodes(
        'bitnami/postgresql-repmgr',
        'environment: { REPMGR_PARTNER_NODES: n1, REPMGR_FAILOVER: manual }',
      ),
    ],
    ["durability: 'power-loss'", patroni('synchronous_mode: true\n')],
    ["partitions: 'keeps-writes'", patroni('synchronous_mode: true\n')],
    ["partitions: 'may-lose-writes'", patroni('synchronous_mode: false\n')],
    ["durability: 'none'", patroni('ttl: 30 # synchronous_mode: true\n')],
    ["durability: 'none'", patroni('synchronous_mode: true\nsynchronous_commit: "local"\n')],
    ["durability: 'kill'", patroni("fsync: 'off'\nsynchronous_mode: true\n")],
    ["durability: 'none'", patroni("fsync: 'off'\n")],
    ["durability: 'none'", started('hashicorp/consul', 'agent -dev')],
    ["durability: 'power-loss'", started('hashicorp/consul', 'agent -server -node dev')],
    ["durability: 'minority-kill'", started('mysql', 'mysqld --ndbcluster')],
    ["durability: 'none'", started('mongo:4.4', 'mongod --replSet a')],
    ["durability: 'power-loss'", started('mongo:8', 'mongod --replSet a')],
    ["durability: 'power-loss'", configured('rabbitmq', 'a.conf', 'default_queue_type = quorum')],
    ["durability: 'power-loss'", nats('sync_interval: always')],
    ["durability: 'kill'", nats('// sync_interval: always')],
    ["durability: 'kill'", nats('store_dir: /data # sync_interval: always')],
  ])('give %s (case %#)', ([promise, files]) => {
    expect(promisesOf(files)).toContain(promise);
  });

  test('one that adds safety counts only if every server has it', () => {
    const server = (id: number, file: string): string =>
      `n${id}: { image: nats, volumes: ['./${file}:/etc/nats.conf'] }`;
    const files = {
      'compose.yaml': compose(server(1, 'a.conf'), server(2, 'a.conf'), server(3, 'b.conf')),
      'a.conf': 'jetstream { sync_interval: always }',
      'b.conf': 'jetstream {}',
    };
    expect(promisesOf(files)).toContain("durability: 'kill'");
  });

  test("a comment in a local server's file is not one", () => {
    const files = (line: string): Files => ({
      Procfile: thrice('n#: nats-server -c nats.conf -p 422#'),
      'nats.conf': `jetstream {\n  ${line}\n}\n`,
    });
    expect(promisesOf(files('sync_interval: always'))).toContain("durability: 'power-loss'");
    expect(promisesOf(files('max_mem: 1G // sync_interval: always'))).toContain(
      "durability: 'kill'",
    );
  });
});

test.for<[string, string]>([
  ['pingcap/tidb', "isolation: 'read-committed'"],
  ['hashicorp/consul', "reads: 'eventual'"],
  ['rqlite/rqlite', "reads: 'eventual'"],
  ['cassandra', "durability: 'none'"],
  ['rabbitmq', "durability: 'none'"],
  ['redpandadata/redpanda', "durability: 'minority-kill'"],
  ['couchdb', "reads: 'eventual'"],
  ['hazelcast/hazelcast', "reads: 'eventual'"],
  ['hazelcast/hazelcast', "partitions: 'may-lose-writes'"],
  ['redis', "partitions: 'may-lose-writes'"],
  ['minio/minio', "reads: 'read-after-write'"],
])('%s promises %s', ([image, promise]) => {
  expect(promisesOf(nodes(image, 'hostname: n#'))).toContain(promise);
});

test("a draft names the promises that dsp's tests never held the product to", () => {
  const nats = (line: string) => draftOf(configured('nats', 'nats.conf', `jetstream { ${line} }`));
  const synced = nats('sync_interval: always');
  expect(synced.text).toContain("// dsp's own tests never held NATS to these: durability.\n");
  expect(synced.rows).toContain('untested | durability |');
  const usual = nats('');
  expect(usual.text + usual.rows).not.toContain('never held');
});
