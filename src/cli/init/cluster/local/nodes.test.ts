import { expect, test } from 'vitest';
import { drafted, thrice } from '../drafted.fixture.ts';

test.each([
  [
    './kv --id # --cluster 127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003 --port 800#',
    "client: 8002, peers: [7002], data: '.'",
  ],
  [
    './kv -raft :700# -http :800# -join :7001 -timeout 150# /tmp/kv#',
    "client: 8002, peers: [7002], data: '/tmp/kv2'",
  ],
  ['SEED=localhost:5000 go run . --listen=:$PORT --data-dir=n#', "client: 5100, data: 'n2'"],
])('finds the ports and the data of %s', (line, member) => {
  expect(drafted({ Procfile: thrice(`kv#: ${line}`) }).text).toContain(`kv2: { ${member} },`);
});

test('a Procfile of etcd gets the stock client, and its proxy is no member', () => {
  const members = thrice(
    'e#: bin/etcd --listen-client-urls http://127.0.0.1:#2379 --listen-peer-urls http://127.0.0.1:#2380',
  );
  const { text, rows } = drafted({ Procfile: `${members}proxy: bin/etcd grpc-proxy start` });
  expect(text).toMatch(/e3: \{ client: 32379, peers: \[32380\][^]*stockClient: 'etcd'/);
  expect(rows).toMatch(/excluded \| proxy[^]*build bin\/etcd/);
});

test("a web application's Procfile is no cluster", () => {
  const Procfile = thrice('web#: node server.js --port 300# --cache localhost:6379');
  expect(drafted({ Procfile, 'server.js': '' }).text).toContain('defineWorkload');
});

test('the first member of a Procfile may have default ports', () => {
  const { text } = drafted({
    Procfile: `a: ./kv -id a ~/a
b: ./kv -id b -http :8002 -raft :7002 -join :8001 ~/b
c: ./kv -id c -http :8003 -raft :7003 -join :8001 ~/c`,
  });
  expect(text).toContain("a: { client: 8001, peers: [7001], data: '~/a' },");
  expect(text).toContain("c: { client: 8003, peers: [7003], data: '~/c', dependsOn: ['a'] },");
});

test.each([{}, { 'server.js': 'app.listen(3000)', 'raft.js': '' }])(
  '%j gets a skeleton',
  (files) => {
    expect(drafted(files).text).toMatch(/FILL IN: the commands[^]*n3: [^]*FILL IN: both requests/);
  },
);

test('an image with ports for peers gets a key-value client', () => {
  expect(drafted({ Dockerfile: 'EXPOSE 80 81' }, { kind: 'cluster' }).text).toMatch(
    /ports: \{ client: 80, peers: \[81\] \},[^]*offers: /,
  );
});

test('a Dockerfile that packages a database gets its stock client', () => {
  expect(drafted({ Dockerfile: 'FROM mariadb' }).text).toMatch(
    /client: 3306[^]*stockClient: 'mysql'/,
  );
});

test('a gRPC client has the method, operations and statuses of the .proto file', () => {
  const { text } = drafted({
    'api/db.proto': `syntax = "proto3";
      service Db { rpc Execute(Command) returns (Result); }
      enum Op { READ = 0; WRITE = 1; }
      enum Outcome { DONE = 0; NOT_LEADER = 1; NO_KEY = 2; TIMEOUT = 3; LEARNER = 4; }
      message Command { Op op = 1; string Key = 2; string val = 3; }
      message Result { Outcome outcome = 1; string val = 2; }`,
  });
  expect(text).toContain("call('Db.Execute', { op: 'WRITE', Key: key, val: value })");
  expect(text).toContain("(await call('Db.Execute', { op: 'READ', Key: key })).val");
  expect(text).toMatch(/missing: .*NO_KEY.*\n.*notLeader: .*NOT_LEADER.*\n.*failed: .*TIMEOUT/);
  expect(text).toContain('failed: /:"TIMEOUT"|:"LEARNER"/i');
});
