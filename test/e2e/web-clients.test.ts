/**
 * Workloads with `setUp`, `login`, `prepare` and queries, and the recipes of
 * docs/guides/actions.md.
 */
import { cpSync, globSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { commandsIn, hasDatabases } from '../support/database-project.ts';
import { filesIn } from '../support/document.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const full = { tags: 'full' };
const source = readFileSync('test/fixtures/web-shop/dsp.config.ts', 'utf8').split('\n');

let project: OwnProject;
beforeAll(async () => {
  project = await ownProject([]);
  project.write('package.json', '{ "type": "module" }');
  cpSync('test/fixtures/web-shop', project.folder, { recursive: true });
});
afterAll(() => project[Symbol.dispose]());

const { start, run, latest, lines } = commandsIn(() => project);

async function verdictOf(flags: string, status: number, runtime = 'sim --no-shrink') {
  const { exitCode, stdout, stderr } = await run(`--runtime ${runtime} --json ${flags}`);
  expect(exitCode, stderr + /"summary".*/.exec(stdout)?.[0]).toBe(status);
  return JSON.parse(stdout) as VerdictFile;
}

async function expectMistake(flags: string, message: string, code: string): Promise<void> {
  const { summary } = await verdictOf(flags, 2);
  expect(summary).toMatch(/^error in the workload: /);
  expect(summary).toContain(message);
  expect(summary).toContain(
    `dsp.config.ts:${source.findIndex((line) => line.includes(code)) + 1})`,
  );
  expect(lines('history.jsonl').join().includes('"f":"load"')).toBe(flags.includes('later'));
}

test('slow logins that expire cause no timeout, and leave no token in the results', async () => {
  // dsp cannot recognise a token whose response was lost.
  const calm = '--option sim.conditions=calm';
  await verdictOf(`--system slow --nemesis duplicate-request --time-limit 20 ${calm}`, 0);
  expect(lines('history.jsonl').join()).toContain('HTTP 401');
  expect(lines('history.jsonl').join()).not.toContain('"timeout"');
  const files = globSync(latest('**/*.{log,json,jsonl,html}'));
  const written = files.map((path) => readFileSync(path, 'utf8')).join();
  expect(written).toContain('issued [secret-');
  expect(written).not.toContain('tok3n');
});

test('logins and keys that fail during faults are tried again', full, async () => {
  await verdictOf(
    '--system slow --nemesis lost-reply,pause,partition --time-limit 90 --check-determinism',
    0,
  );
  expect(lines('history.jsonl').join()).toMatch(/(login|prepare) failed: /);
  // No random reset has hit the five logins before the first operation.
  const first = lines('history.jsonl').find((line) => line.includes('"type":"ok"'))!;
  expect((JSON.parse(first) as { timeNs: number }).timeNs).toBeLessThan(16e9);
});

test('a race on a prepared key shrinks to two actions', full, async () => {
  await verdictOf('--system racy', 1);
  expect((await start(['shrink', 'latest'])).all).toMatch(/\b2 operations\b/);
});

test('each run of a command has its own sessions and keys', full, async () => {
  const { exitCode, all } = await run('--repeat 2 --time-limit 1');
  expect(exitCode, all).toBe(0);
});

test.each([
  ['login', 'login failed: POST /tokens → 401', "'/tokens'"],
  ['prepare', 'prepare failed: no product', 'no product'],
  ['later', 'and never worked again', 'no product'],
])('a mistake is reported with its line: %s', full, (mistake, message, code) =>
  expectMistake(`--option mistake=${mistake} --time-limit 6`, message, code),
);

test.each(['bearer', 'session', 'graphql'])('the recipe works: %s', full, async (name) => {
  const config = `import base from './dsp.config.ts';
    export default { ...base, workloads: { orders: ${name} } };`;
  project.write('recipe.config.ts', filesIn('docs/guides/actions.md')(`${name}.ts`) + config);
  await verdictOf('--config recipe.config.ts', 0);
});

describe.runIf(hasDatabases())('queries', () => {
  test('rows break an invariant', async () => {
    const { summary } = await verdictOf('--system postgres --workload broken', 1);
    expect(summary).toContain('found id=3');
  });

  test.each(['postgres', 'mysql'])('work on %s, simulated and real', full, async (system) => {
    const flags = `--system ${system} --workload rows`;
    await verdictOf(`${flags} --nemesis kill --time-limit 12 --rate 5 --check-determinism`, 0);
    await verdictOf(flags, 0, 'process');
  });

  test.each([
    ['postgres', 'wrong-column', 'column "nope" does not exist', 'once: { add'],
    ['mysql', 'wrong-column', "Unknown column 'nope'", 'once: { add'],
    ['postgres', 'not-ids', 'the first column must hold ids', 'once: { add'],
    ['mysql', 'two-selects', 'must have one SELECT statement', 'ids are small'],
    ['two', 'rows', 'the SQL databases db and other', 'await sql('],
  ])('a mistake is reported with its line: %s, %s', full, (system, workload, message, code) =>
    expectMistake(`--system ${system} --workload ${workload}`, message, code),
  );
});
