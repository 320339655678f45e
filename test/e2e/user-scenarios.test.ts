/** A user's scenarios: from the command line, in a sweep, and from a test. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { beforeEach, expect, test } from 'vitest';
import { untilDecided } from '../../src/campaign/testing/scenario-runs.ts';
import { defineScenario, runScenario, type TestRun, type VerdictFile } from '../../src/index.ts';
import { dsp, isolatedFolder, launcher } from '../support/dsp.ts';

let folder: string;
beforeEach(() => {
  const isolated = isolatedFolder();
  folder = isolated.folder;
  return isolated.remove;
});

const raft = resolve('bench/verdicts/programs/raft');
const simulated = '--runtime sim --nodes 3 --no-shrink';
const run = (flags: string) => dsp(`test --seed 1 --rate 40 --out ${folder} ${flags}`);
const recorded = (name: string): string => readFileSync(join(folder, 'latest', name), 'utf8');
const verdict = (): VerdictFile => JSON.parse(recorded('verdict.json')) as VerdictFile;

/** The script begins in line 3. No `dsp-harness` is installed near the file. */
function fileWith(script: string, members = ''): string {
  const path = join(folder, 'own.ts');
  const head = `export default defineScenario({ name: 'own', ${members} async run({ cluster, until, step }) {`;
  writeFileSync(
    path,
    ["import { defineScenario } from 'dsp-harness';", head, script, '} });'].join('\r\n'),
  );
  return path;
}

test('on processes, a scenario finds a stale leader, and passes without the bug', async () => {
  const file = `${raft}/old-leader.scenario.ts`;
  const args = [
    launcher,
    'test',
    '--scenario',
    file,
    '--seed',
    '1',
    '--rate',
    '60',
    '--out',
    folder,
  ];
  const runRaft = (...more: string[]) =>
    execa(process.execPath, [...args, ...more], { cwd: raft, reject: false });
  expect(await runRaft()).toMatchObject({ exitCode: 0 });
  expect(await runRaft('--option', 'bug=stale-leader-reads')).toMatchObject({ exitCode: 1 });
  expect(verdict().findings[0]).toMatchObject({
    type: 'not-linearizable',
    step: 'scenario:old-leader',
  });
  expect(verdict().replay).toContain(`--scenario ${file}`);
  expect(recorded('scenario.ts')).toBe(readFileSync(file, 'utf8'));
});

test('a condition that is never reached is unknown, and names its line', async () => {
  const file = fileWith(
    'await cluster.pause(cluster.nodes);\nawait until.writes(1, { secondsMax: 2 });',
  );
  expect(await run(`${simulated} --scenario ${file}`)).toMatchObject({ exitCode: 2 });
  expect(verdict().summary).toContain(
    'own.ts:4: timed out after 2 s waiting for 1 acknowledged write, and saw 0',
  );
});

test('a simulated scenario replays exactly, if the user names its file', async () => {
  const file = fileWith("await step('kill:leader');", 'repeat: 2,');
  expect(await run(`${simulated} --scenario ${file} --option sweep.only=calm`)).toMatchObject({
    exitCode: 0,
  });
  expect(verdict().sweep![1]!.observed).toBe('2 of 2 rounds ran to the end');
  const replay = `replay latest --out ${folder}`;
  expect((await dsp(replay)).stderr).toContain('only if you name it yourself');
  expect((await dsp(`${replay} --scenario ${file}`)).stdout).toContain('the same byte for byte');
});

test('a scenario runs under a workload of actions, whose invariants judge it', async () => {
  const file = fileWith(
    "await cluster.inject('lost-reply');\nawait until.writes(100);",
    "repeat: 4, needs: { faults: ['lost-reply'] },",
  );
  const config = resolve('test/fixtures/lost-reply/dsp.config.ts');
  const { stdout, stderr } = await run(
    `--runtime sim --no-shrink --config ${config} --scenario ${file}`,
  );
  expect(stdout, stderr).toMatch(/^invalid \(safety\): .* too high/);
});

test('configured scenarios are steps of the sweep, and one that is not reached spoils it', async () => {
  const config = join(folder, 'dsp.config.ts');
  writeFileSync(
    config,
    `export default { scenarios: [
    { name: 'never', run: ({ until }) => until.condition('never', () => false, { secondsMax: 1 }) },
    { name: 'large', needs: { nodesMin: 5 }, async run() {} },
  ] };`,
  );
  const sweep = `${simulated} --config ${config} --nemesis sweep`;
  const { stderr } = await run(`${sweep} --dry-run`);
  expect(stderr).toMatch(/calm .*\n {2}scenario:never /);
  expect(stderr).toMatch(/scenario:large.*: it needs 5 nodes/);
  expect(await run(`${sweep} --option sweep.only=scenario:never,kill:all`)).toMatchObject({
    exitCode: 2,
  });
  expect(verdict().summary).toContain('dsp.config.ts:2');
});

test.each([
  ["await step('kil:all');", '', 'own.ts:3: "kil:all" is not a step'],
  ["await cluster.inject('lost-reply');", '', "needs: { faults: ['lost-reply'] }"],
  ["await cluster.inject('kill', { disk: 'emptied' });", '', 'own.ts:3: disk of kill cannot be'],
  ['', 'repeats: 2,', 'repeats is not a field of a scenario'],
  ['', 'needs: { nodesMin: 5 },', 'scenario:own cannot run: it needs 5 nodes'],
  ['await (;', '', 'own.ts cannot be loaded'],
])('%s%s is a usage error', async (script, members, message) => {
  const result = await run(`${simulated} --scenario ${fileWith(script, members)}`);
  expect(result).toMatchObject({ exitCode: 64, stderr: expect.stringContaining(message) });
});

test.each([
  ['kill', { target: 'leader' }],
  ['partition', { shape: 'halves' }],
  ['slow-link', { latencyMs: 300 }],
])('inject draws the fields that %s lacks beside %j', async (family, given) => {
  const inject = `await cluster.inject('${family}', ${JSON.stringify(given)});`;
  const file = fileWith(`${inject} await until.elapsed(1);`);
  expect(await run(`${simulated} --scenario ${file}`)).toMatchObject({ exitCode: 0 });
  const entries = recorded('history.jsonl').trim().split('\n');
  expect(entries.map((line): unknown => JSON.parse(line))).toContainEqual(
    expect.objectContaining({ type: 'ok', f: 'start', value: expect.objectContaining(given) }),
  );
});

test('runScenario runs a script of the test on fresh clusters', async () => {
  let runs = 0;
  const scenario = defineScenario({
    name: 'inline',
    async run({ cluster, until }) {
      runs += 1;
      await cluster.kill(await cluster.follower());
      await until.condition('an early run', () => runs <= 2, { secondsMax: 1 });
    },
  });
  const options = { runtime: 'sim', nodes: 3, rate: 20, seed: '1', out: folder } as const;
  expect(await runScenario(scenario, { ...options, runs: 2 })).toMatchObject({
    verdict: 'valid',
    seed: '2',
  });
  const line = readFileSync(import.meta.filename, 'utf8')
    .split('\n')
    .findIndex((text) => text.includes('an early run'));
  await expect(runScenario(scenario, options)).rejects.toThrow(
    `user-scenarios.test.ts:${line + 1}: `,
  );
  expect(await run(`${simulated} --scenario ${folder}/latest/scenario.ts --dry-run`)).toMatchObject(
    { exitCode: 0 },
  );
});

test('an ignored violation does not pass a script that was not reached', async () => {
  const scenario = defineScenario({
    name: 'inline',
    async run({ cluster, until }) {
      await cluster.isolate('n1');
      await until.condition('the impossible', () => false, { secondsMax: 8 });
    },
  });
  const options = { runtime: 'sim', nodes: 3, rate: 50, seed: '1', out: folder } as const;
  const stale = { system: 'quorum-store', option: { 'read-quorum': '1', 'write-quorum': '1' } };
  await expect(
    runScenario(scenario, { ...options, ...stale, stopsAt: () => false }),
  ).rejects.toThrow('2 of 2 runs were unknown');
  expect(verdict().sweep![1]).toMatchObject({
    outcome: 'violation',
    why: expect.stringContaining('the impossible'),
  });
});

test.each<[TestRun['verdict'][], string]>([
  [['valid', 'invalid'], 'invalid'],
  [['unknown', 'valid', 'unknown', 'valid'], 'valid'],
  [['valid', 'unknown', 'unknown', 'unknown'], '3 of 4 runs were unknown'],
])('of two wanted runs, %j give: %s', async (verdicts, expected) => {
  const left = [...verdicts];
  const next = async () => ({ verdict: left.shift()!, summary: '', folder });
  expect(await untilDecided(2, next).then((last) => last.verdict, String)).toMatch(
    new RegExp(`\\b${expected}`),
  );
  expect(left).toEqual([]);
});
