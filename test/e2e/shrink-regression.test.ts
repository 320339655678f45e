/** `replayPlan` and `dsp replay --search` after a service has been edited. */
import { readFileSync, realpathSync } from 'node:fs';
import { join, relative } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, test } from 'vitest';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const ledger = `
import { createServer } from 'node:http';
const entries = new Map();
createServer(({ method, url }, response) => {
  if (method === 'POST') entries.set(url, Number(url.split('/')[1]));
  response.end(method === 'POST' ? '' : JSON.stringify([...entries.values()]));
}).listen(3000);`;

/** Retries are booked twice unless they use the same token. */
const api = (token: string): string => `
let attempts = 0;
import { createServer } from 'node:http';
createServer(({ method, url }, response) => {
  if (method !== 'POST') return response.end();
  const book = () => fetch('http://ledger:3000' + url + '/' + ${token}, { method });
  book().catch(book).then(() => response.end(), () => response.writeHead(500).end());
}).listen(3000);`;
const buggy = api('++attempts');
const fixed = api('0');

const config = `
import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
const ports = { client: 3000 };
const bank = defineSystem({
  roles: {
    ledger: { command: ['node', 'ledger.mjs'], ports },
    api: { command: ['node', 'api.mjs'], ports, dependsOn: ['ledger'] },
  },
});
const booked = async ({ nodes: { ledger } }) =>
  (await fetch('http://' + ledger.host + ':' + ledger.port)).json();
const actions = { book: ({ http, id }) => http.post('/' + id) };
const books = defineWorkload({ system: bank, actions, once: { book: booked } });
export default defineConfig({ systems: { bank }, workloads: { books }, system: 'bank', workload: 'books' });`;

let project: OwnProject;
let run: string;
beforeAll(async () => {
  project = await ownProject([]);
  project.write('dsp.config.mts', config);
  project.write('ledger.mjs', ledger);
  project.write('api.mjs', buggy);
  const load = '--nemesis lost-reply --time-limit 3 --rate 20 --concurrency 1';
  const flags = `test --runtime sim --seed 1 --no-shrink -q ${load}`;
  const { exitCode, stdout, stderr } = await project.dsp(...flags.split(' '));
  expect(exitCode, stdout + stderr).toBe(1);
  run = realpathSync(join(project.folder, 'results/latest'));
  return () => project[Symbol.dispose]();
});

/** The recorded plan, with a fault that ends before the only action starts. */
function missingPlan(): string {
  const thread = 'nemesis:lost-reply';
  const value = { mode: 'reset', share: 0.2, target: 'all', order: ['ledger', 'api'] };
  const operations = [
    { atNs: 0, thread, f: 'start', value },
    { atNs: 1e6, thread, f: 'stop', value: null },
    { atNs: 1e8, thread: 0, f: 'book', key: 1, value: 1 },
  ];
  const plan = JSON.parse(readFileSync(join(run, 'plan.json'), 'utf8')) as object;
  return JSON.stringify({ ...plan, schedule: { calm: true, operations } });
}

test.each([
  ['finds the bug again', buggy, 1, /^invalid book \d+ took effect twice.*still failing/],
  ['passes with the fix', fixed, 1, /^valid .*did not recur.*lost-reply hit book \d+ times$/],
  ['rejects without a search', fixed, 0, /^the plan's run could not be judged: lost-reply had no/],
])('when the fault misses, replayPlan %s', async (_, source, rounds, expected) => {
  project.write('api.mjs', source);
  project.write(
    'replay.mjs',
    `import { replayPlan } from 'dsp-harness';
    await replayPlan(${missingPlan()}, { rounds: ${rounds}, budgetSeconds: Infinity }).then(
      ({ verdict, summary }) => console.log(verdict, summary),
      ({ message }) => console.log(message),
    );`,
  );
  const { stdout } = await execa(process.execPath, ['replay.mjs'], { cwd: project.folder });
  expect(stdout).toMatch(expected);
});

test('dsp replay --search tells a miss from a fix', { tags: 'full' }, async () => {
  project.write(relative(project.folder, join(run, 'plan.json')), missingPlan());
  project.write('api.mjs', buggy);
  expect((await project.dsp('replay', run)).stderr).toContain('does not prove a fix: add --search');
  const found = await project.dsp('replay', run, '--search');
  expect(found.exitCode, found.stderr).toBe(1);
  expect(found.stdout).toMatch(/took effect twice[^]*report\.html/);

  project.write('api.mjs', fixed);
  const gone = await project.dsp('replay', run, '--search', '--json');
  expect(gone.exitCode, gone.stderr).toBe(0);
  expect(JSON.parse(gone.stdout)).toMatchObject({ verdict: 'valid' });
  expect((await project.dsp('replay', 'latest', '--search')).exitCode).toBe(64);
});
