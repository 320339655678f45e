import { rmSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { type ProjectNode, projectNode } from './ci-node.ts';
import { folderWith } from './folder.fixture.ts';

const engines = (node: string): string => JSON.stringify({ engines: { node } });

const replaced = (pin: string): ProjectNode => ({
  major: 26,
  warning: `${pin}, but dsp needs Node 26`,
});

test.each<[Record<string, string>, ProjectNode]>([
  [{}, { major: 26 }],
  [{ 'package.json': '{}' }, { major: 26 }],
  [{ 'package.json': engines('>=18') }, { major: 26 }],
  [{ 'api/package.json': engines('27.x') }, { major: 27, file: 'api/package.json' }],
  [{ 'api/package.json': engines('22.x') }, replaced('package.json has "22.x"')],
  [{ 'package.json': '{"volta":{"node":"26.1.0"}}' }, { major: 26, file: 'package.json' }],
  [
    { '.nvmrc': 'v26.3\n', 'api/package.json': engines('>=18') },
    { major: 26, file: '.nvmrc' },
  ],
  [{ '.nvmrc': 'lts/iron' }, replaced('.nvmrc has "lts/iron"')],
  [{ '.tool-versions': 'golang 1.26\nnodejs 25.1.0' }, replaced('.tool-versions has "25.1.0"')],
  [{ '.tool-versions': 'golang 1.26' }, { major: 26 }],
])('a project with %j gets %j', (files, expected) => {
  const { folder, holder } = folderWith(files);
  onTestFinished(() => rmSync(holder, { recursive: true }));
  expect(projectNode(folder, 'api')).toEqual(expected);
});
