import { expect, test } from 'vitest';
import { compose, drafted, thrice } from './drafted.fixture.ts';

type Files = Readonly<Record<string, string>>;

const draftOf = (files: Files): string => drafted(files, { kind: 'cluster' }).text;

const passesOf = (files: Files): string[] =>
  Array.from(draftOf(files).matchAll(/^ {4}'.*pass: '(.*)'/gm), ([, pass]) => pass!);

const nodes = (image: string, fields = 'hostname: n#'): Files => ({
  'compose.yaml': compose(`n#: { image: '${image}', ${fields} }`),
});

/** No installed server stands in for a command that names a file. */
const etcd = (tag: string, flags = ''): Files =>
  nodes(`quay.io/coreos/etcd:${tag}`, `command: 'etcd --wal-dir /wal ${flags}'`);

const snapshots = 'ETCD_SNAPSHOT_COUNT={}';
const elections = 'ETCD_ELECTION_TIMEOUT={}';

test.for<[string, Files, string[]]>([
  ['3.5', etcd('v3.5.21'), [snapshots, 'ETCD_EXPERIMENTAL_COMPACTION_BATCH_LIMIT={}', elections]],
  ['3.7', etcd('v3.7.4'), [snapshots, 'ETCD_COMPACTION_BATCH_LIMIT={}', elections]],
  ['of an unknown version', etcd('latest'), [snapshots, elections]],
  ['with a slow heartbeat', etcd('latest', '--heartbeat-interval 200'), [snapshots]],
  ['with a configuration file', etcd('v3.5.21', '--config-file /etc/n#.yml'), []],
])('etcd %s gets only variables that it uses', ([, files, passes]) => {
  expect(passesOf(files)).toEqual(passes);
});

test.for<[string, string, boolean]>([
  ['zookeeper:3.9', 'ZOO_MY_ID', true],
  ['bitnami/zookeeper:3.9', 'ZOO_SERVER_ID', false],
])('%s, with %s, gets snapCount as a property: %s', ([image, variable, isDrafted]) => {
  const passes = passesOf(nodes(image, `environment: { ${variable}: '#' }`)).join();
  expect(passes).toContain('maxBatchSize');
  expect(passes.includes('snapCount')).toBe(isDrafted);
});

test.for<[string, boolean, Files]>([
  ['an official image', true, nodes('postgres:18')],
  ['another image', false, nodes('bitnami/postgresql:17')],
  ['a server', true, nodes('acme/redis', "command: 'redis-server --replicaof n1 6379'")],
  ['a script', false, nodes('redis', "command: './start.sh n1'")],
  ['a shell', false, nodes('redis', "command: [sh, -c, 'redis-server --replicaof n1 6379']")],
  ['a line with a server', true, { Procfile: thrice('n#: redis-server --port 700# 2>&1') }],
  ['a line with a pipe', false, { Procfile: thrice('n#: redis-server --port 700# | cat') }],
])('flags are drafted for %s: %s', ([, isDrafted, files]) => {
  expect(passesOf(files).length > 0).toBe(isDrafted);
});

test.for<[string, boolean]>([
  ['https://0.0.0.0:2379', false],
  ['http://0.0.0.0:2379', true],
])('the stock client is drafted for etcd at %s: %s', ([url, isDrafted]) => {
  expect(draftOf(etcd('v3.7.4', `--listen-client-urls ${url}`)).includes('stockClient')).toBe(
    isDrafted,
  );
});

test.for([
  "ports: ['220#:22', '808#:8080'], environment: { PEERS: 'n1,n2,n3' }",
  "ports: ['220#:22'], command: 'kv --peers n1:8080,n2:8080,n3:8080'",
])('clients do not get the port of sshd with %s', (fields) => {
  const text = draftOf(nodes('acme/kv', fields));
  expect(text).toContain('they serve clients at port 8080');
  expect(text).toContain('client: 8080');
});
