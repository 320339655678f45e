import { expect, test } from 'vitest';
import { compose, drafted, thrice } from './drafted.fixture.ts';

const logsLine = (files: Readonly<Record<string, string>>): string | undefined =>
  /(\/\/ )?logs: '.*?'/.exec(drafted(files, { kind: 'cluster' }).text)?.[0];

test.each([
  ['', "logs: 'etcd-raft'"],
  ['--log-outputs=stderr', "logs: 'etcd-raft'"],
  ['--log-level=warn', "// logs: 'etcd-raft'"],
  ['--log-outputs=/var/log/etcd.log', "// logs: 'etcd-raft'"],
])('etcd with the flags "%s" gets %s', (flags, line) => {
  const service = `etcd#: { image: etcd, command: "etcd --name etcd# ${flags}" }`;
  expect(logsLine({ 'compose.yaml': compose(service) })).toBe(line);
});

test.each([
  ['github.com/hashicorp/raft', 'raft.NewRaft(c)', "logs: 'hashicorp-raft'"],
  ['github.com/hashicorp/raft', 'c.LogOutput = w; raft.NewRaft(c)', "// logs: 'hashicorp-raft'"],
  ['go.etcd.io/raft/v3', 'raft.StartNode(c, peers)', "logs: 'etcd-raft'"],
  ['go.etcd.io/raft/v3', 'print(raft.None)', undefined],
  ['example.com/kv/raft', 'raft.NewRaft(c)', undefined],
])('a store that imports %s and runs %s gets %s', (path, code, line) => {
  const files = {
    Procfile: thrice('kv#: ./kv --id # --port 800# --raft-port 900#'),
    'go.mod': 'module example.com/kv\n',
    'main.go': `package main\nimport "${path}"\nfunc main() { ${code} }\n`,
  };
  expect(logsLine(files)).toBe(line);
});
