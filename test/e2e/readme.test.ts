/** The commands of README.md, in projects that have installed dsp. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { hasDatabases } from '../support/database-project.ts';
import { hasProgram } from '../support/needs.ts';
import { canServeDisks } from '../support/served-disk.ts';
import { copyProject, firstClause, follow, install } from '../support/tutorial.ts';
import { type Block, blocksOf, runLine } from '../support/walkthrough.ts';

const sections = {
  demo: '# dsp',
  cluster: 'Try it on a Raft store',
  service: 'Test a service and its database',
  etcd: 'What it has found',
};

const blocks = blocksOf('README.md');
const timeout = 900_000;

const installs = (line: string): boolean => /^npm (init|install) /.test(line);
const needsClone = (line: string): boolean => line.includes('&& npm test');

const stepsOf = (...headings: readonly string[]): Block[] =>
  blocks
    .filter(({ section }) => headings.includes(section))
    .map(({ section, language, lines }) => ({
      section,
      language,
      lines: lines.filter((line) => !installs(line) && !needsClone(line)),
    }));

let folder: string;
let installed: string;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'dsp-readme-'));
  installed = join(folder, 'installed');
  const commands = blocks.flatMap(({ lines }) => lines).filter(installs);
  await install([...commands, 'npm install express@5 pg@8'], installed);
}, timeout);
afterAll(() => rmSync(folder, { recursive: true }));

test('every section with commands is followed here', () => {
  expect(new Set(blocks.map(({ section }) => section))).toEqual(new Set(Object.values(sections)));
});

test('the demo system passes, and fails with its planted bug', { timeout }, async () => {
  const output = await follow(stepsOf(sections.demo), await copyProject(installed, 'demo'));
  expect(output).toMatch(/^valid: [^]*^invalid \(safety\): /m);
});

test.runIf(canServeDisks())('the Raft store fails, and gets a gate', { timeout }, async () => {
  const project = await copyProject(installed, 'cluster');
  const steps = stepsOf(sections.cluster);
  expect(await follow(steps, project, { stablePartOf: firstClause })).toContain('4 shards');
});

const apiTest = `
const response = await fetch(new URL('/charges', process.env.BASE_URL), {
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({ order: 1, cents: 1999 }),
});
if (response.status !== 201) throw new Error(await response.text());
`;

test.runIf(hasDatabases())(
  "a service's API test reveals a double charge",
  { timeout },
  async () => {
    const project = await copyProject(installed, 'service');
    await runLine('cp -r node_modules/dsp-harness/examples/checkout/. .', project);
    writeFileSync(join(project, 'api-test.mjs'), apiTest);
    await runLine(`npm pkg set 'scripts.test:api=node api-test.mjs'`, project);
    expect(await follow(stepsOf(sections.service), project)).toContain('took effect twice');
  },
);

test.runIf(hasProgram('etcd', 'etcd'))(
  'etcd 3.4.23 has a bug in its watches',
  { timeout },
  async () => {
    const output = await follow(stepsOf(sections.etcd), await copyProject(installed, 'etcd'));
    expect(output).toMatch(/^invalid \(safety\): .*watch/m);
  },
);
