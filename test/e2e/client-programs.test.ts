/** `connect: clientProgram(…)` from the command line: the examples, mistakes, and ends of runs. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { hasProgram, isAvailable } from '../support/needs.ts';
import { type OwnProject, ownProject } from '../support/own-project.ts';
import { processesIn } from '../support/processes-in.ts';

const root = join(import.meta.dirname, '../..');
const waiting = { timeout: 100_000, interval: 50 };

let project: OwnProject;
beforeEach(async () => void (project = await ownProject([])));
afterEach(() => project[Symbol.dispose]());

const hasRedis = hasProgram('redis', 'redis-server');
const languages = {
  python: hasProgram('python', 'python3'),
  java: hasProgram('java', 'javac'),
  go: isAvailable('go', spawnSync('go', ['version']).status === 0 ? undefined : 'not on PATH'),
};

for (const [client, isInstalled] of Object.entries(languages))
  describe.runIf(hasRedis && isInstalled)(`the example in ${client}`, () => {
    test.each([
      ['yes', 0, /^valid/m],
      ['no', 1, /^invalid \(safety\).*lost/m],
    ])('with appendonly=%s exits with %i', async (appendonly, status, verdict) => {
      for (const name of ['dsp.config.ts', 'package.json', 'client.py', 'client.go', 'Client.java'])
        cpSync(join(root, 'examples/client-programs', name), join(project.folder, name));
      const { exitCode, stdout, stderr } = await project.dsp(
        ...'test --nemesis kill --time-limit 6 --seed 1 --ready-timeout-ms 120000'.split(' '),
        ...`--option client=${client} --option appendonly=${appendonly}`.split(' '),
      );
      expect(stdout + stderr).toMatch(verdict);
      expect(exitCode).toBe(status);
      expect(processesIn(project.folder)).toEqual([]);
    });
  });

const scripted = "[process.execPath, 'client.mts']";

/** A server that says hello, and one action. */
function writeProject(action: string, command = scripted): void {
  const client = join(root, 'test/fixtures/programs/scripted-client.ts');
  cpSync(client, join(project.folder, 'client.mts'));
  project.write('package.json', '{"type":"module"}');
  project.write(
    'dsp.config.ts',
    `import assert from 'node:assert/strict';
import { clientProgram, defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
const server = "http.createServer((_, r) => r.end('hello')).listen(8080, process.argv[1])";
let calls = 0;
const hello = defineSystem({
  command: ({ listenHost }) => [process.execPath, '-e', server, listenHost],
  ports: { client: 8080 },
  connect: clientProgram(${command}),
});
const greet = defineWorkload({
  system: hello,
  actions: { async greet({ session }) { assert.ok(calls >= 0); ${action} } },
});
export default defineConfig({
  systems: { hello }, workloads: { greet }, system: 'hello', workload: 'greet',
  nodes: 1, concurrency: 2, timeLimit: 2,
});`,
  );
}

test('actions reach the server through a program that runs beside the configuration', async () => {
  writeProject(`assert.equal(await session.call('fetch'), 'hello');
    assert.equal((await session.call<{ folder: string }>('who')).folder, import.meta.dirname);
    await session.call('warn', 'greeted');`);
  expect(await project.typeErrors('dsp.config.ts')).toBe('');
  const config = join(project.folder, 'dsp.config.ts');
  const run = await project.dspElsewhere('test', '--config', config, '--nemesis', 'none');
  expect(run.exitCode, run.stderr).toBe(0);
  const clients = join(project.elsewhere, 'results/latest/clients');
  const logs = readdirSync(clients).map((each) => join(clients, each, 'stderr.log'));
  expect(readFileSync(logs[0]!, 'utf8')).toMatch(/^greeted\n/);
});

test('a slow first connect counts against no operation', async () => {
  writeProject("await session.call('echo');", "[process.execPath, 'client.mts', 'loads-slowly']");
  const run = await project.dsp('test', '--nemesis', 'none');
  expect(run.exitCode, run.stderr).toBe(0);
  const history = readFileSync(join(project.folder, 'results/latest/history.jsonl'), 'utf8');
  expect(history).not.toContain('"type":"fail"');
});

test.each([
  ["['no-such-client']", [], 69, 'the client no-such-client: not found'],
  ["['./client.mts']", [], 69, 'the client ./client.mts: not an executable file'],
  ["'python3 client.py'", [], 64, 'the command is "python3 client.py": expected a list'],
  [scripted, ['--runtime', 'sim'], 64, '--runtime sim: the client of hello is a program'],
  [scripted, ['--concurrency', '251'], 64, 'dsp runs at most 250'],
])('refuses the command %s with %j', async (command, flags, status, message) => {
  writeProject('', command);
  const { exitCode, stdout, stderr } = await project.dsp('test', ...flags);
  expect(stdout + stderr).toContain(message);
  expect(exitCode).toBe(status);
});

test('a simulated campaign is refused in the same words', async () => {
  writeProject('');
  const run = await project.dsp(...'campaign --runtime sim --nemesis kill --seeds 1'.split(' '));
  expect(run.stdout + run.stderr).toContain('--runtime sim: the client of hello is a program');
  expect(run.exitCode).toBe(64);
});

test('a mistake under load is an error, and the history gives no verdict later', async () => {
  writeProject(`await session.call(++calls > 5 ? 'log' : 'echo', 'retrying');`);
  const { exitCode, stdout, stderr } = await project.dsp('test', '--nemesis', 'none');
  expect(stdout + stderr).toContain('wrote retrying in reply to');
  expect(exitCode).toBe(69);
  expect(processesIn(project.folder)).toEqual([]);
  expect((await project.dsp('check', 'results/latest')).exitCode).toBeGreaterThan(1);
});

test('a crash of a shared process is an error, and the open operations are info', async () => {
  writeProject(
    "await session.call(++calls < 10 ? 'echo' : calls === 10 ? 'skip' : 'exit');",
    "[process.execPath, 'client.mts', 'shared']",
  );
  const run = await project.dsp('test', '--nemesis', 'none', '--operation-timeout-ms', '60000');
  expect(run.stdout + run.stderr).toContain('exited with code 3');
  expect(run.exitCode).toBe(69);
  const history = readFileSync(join(project.folder, 'results/latest/history.jsonl'), 'utf8');
  const operations = history.split('\n').filter((line) => line.includes('"f":"greet"'));
  expect(operations.filter((line) => line.includes('"type":"info"'))).toHaveLength(2);
  expect(history).not.toContain('"type":"fail"');
});

test.each(['SIGINT', 'SIGKILL'] as const)('%s leaves no client that is stuck', async (signal) => {
  writeProject("await session.call('hang', 'stuck');");
  const run = project.dsp('test', '--nemesis', 'none', '--operation-timeout-ms', '60000');
  await vi.waitUntil(() => existsSync(join(project.folder, 'stuck')), waiting);
  expect(processesIn(project.folder).length).toBeGreaterThan(4);
  run.kill(signal);
  await run;
  await vi.waitUntil(() => processesIn(project.folder).length === 0, waiting);
});
