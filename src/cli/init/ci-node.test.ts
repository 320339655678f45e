import { rmSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { type ProjectNode, projectNode } from './ci-node.ts';
import { folderWith } from './folder.fixture.ts';

const engines = (node: string): string => JSON.stringify({ engines: { node } });

test.each<[Record<string, string>, ProjectNode]>([
  [{}, { major: 26 }],
  [{ 'package.json': '{}' }, { major: 20 }],
  [{ 'package.json': engines('>=18') }, { major: 20 }],
  [{ 'api/package.json': engines('22.x') }, { major: 22, file: 'api/package.json' }],
  [{ 'package.json': '{"volta":{"node":"22.1.0"}}' }, { major: 22, file: 'package.json' }],
  [
    { '.nvmrc': 'v22.3\n', 'api/package.json': engines('>=18') },
    { major: 22, file: '.nvmrc' },
  ],
  [{ '.nvmrc': 'lts/iron' }, { major: 20, file: '.nvmrc' }],
  [{ '.tool-versions': 'golang 1.26\nnodejs 22.1.0' }, { major: 22, file: '.tool-versions' }],
  [{ '.tool-versions': 'golang 1.26' }, { major: 26 }],
])('a team on Node 20 with %j gets %j', (files, expected) => {
  const { folder, holder } = folderWith(files);
  onTestFinished(() => rmSync(holder, { recursive: true }));
  expect(projectNode(folder, 'api', 'npm/11.0.0 node/v20.20.2 linux x64')).toEqual(expected);
});
