/** Simulated programs that never pause, take all memory, or are started with options. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const program = 'test/fixtures/programs/runaway.mjs';
let project: OwnProject;
beforeAll(async () => {
  project = await ownProject([]);
  cpSync(program, join(project.folder, 'server.mjs'));
  project.write('.env', 'FROM_FILE=yes');
  project.write('first.mjs', 'globalThis.preloaded = true;');
  project.write(
    'dsp.config.ts',
    `import { defineConfig, defineSystem } from 'dsp-harness';
    const ask = async (host, body, signal) =>
      (await fetch('http://' + host + ':8080', { method: 'POST', body: JSON.stringify(body), signal })).json();
    const store = defineSystem({
      command: ['node', '--env-file=.env', '--import', './first.mjs', 'server.mjs'],
      environment: ({ options }) => ({ MODE: options.mode ?? '' }),
      options: { mode: 'how it misbehaves' },
      ports: { client: 8080 },
      offers: ['get', 'put'],
      connect: ({ host }) => ({
        get: (key, signal) => ask(host, { key }, signal),
        put: async (key, value, signal) => void (await ask(host, { key, value }, signal)),
      }),
    });
    export default defineConfig({ systems: { store }, system: 'store', runtime: 'sim', nodes: 1, timeLimit: 1 });`,
  );
});
afterAll(() => project[Symbol.dispose]());

const run = (command: string, mode: string, flags = '') =>
  project.dsp(
    ...`${command} --nemesis none --seed 1 --quiet --option mode=${mode} ${flags}`
      .trim()
      .split(' '),
  );

const lineOf = (words: string): number =>
  readFileSync(program, 'utf8')
    .split('\n')
    .findIndex((line) => line.includes(words)) + 1;

test.each([
  ['loop', '// loop'],
  ['microtasks', '// microtasks'],
  ['ticks', 'const tick'],
])('an endless %s ends at the limit, with its line', async (mode, words) => {
  const { exitCode, stderr } = await run('test', mode, '--option sim.busy-seconds=2');
  expect(stderr).toMatch(
    new RegExp(
      `n1 has been computing for 2 s without a pause at server.mjs:(${lineOf(words)}|${lineOf(words) - 1})\n`,
    ),
  );
  expect(exitCode).toBe(64);
});

test.each(['memory', 'buffers'])('a leak of %s ends at the limit, with its line', async (mode) => {
  const { exitCode, stderr } = await run('test', mode, '--option sim.memory-megabytes=700');
  expect(stderr).toContain(
    `700 MB of memory; n1 was running at server.mjs:${lineOf(`// ${mode}`)}`,
  );
  expect(exitCode).toBe(64);
});

test('a preload that is missing is named', async () => {
  using other = await ownProject([]);
  for (const name of ['dsp.config.ts', 'server.mjs', '.env'])
    cpSync(join(project.folder, name), join(other.folder, name));
  const { exitCode, stdout, stderr } = await other.dsp('test', '--quiet');
  expect(stdout + stderr).toContain(
    'server.mjs cannot be loaded: its preload ./first.mjs is not found',
  );
  expect(exitCode).toBe(64);
});

test('a configuration that awaits a timer is refused instead of hanging', async () => {
  using other = await ownProject([]);
  const config = readFileSync(join(project.folder, 'dsp.config.ts'), 'utf8');
  writeFileSync(
    join(other.folder, 'dsp.config.ts'),
    `await new Promise((done) => setTimeout(done, 1));\n${config}`,
  );
  const { exitCode, stdout, stderr } = await other.dsp('test', '--quiet');
  expect(stdout + stderr).toMatch(/top-level await of a timer[^]*--runtime process/);
  expect(exitCode).toBe(64);
});

test('a campaign names the line too, and goes on', async () => {
  const { stdout, stderr } = await run('campaign', 'loop', '--seeds 2 --option sim.busy-seconds=2');
  expect(stdout + stderr).toContain('without a pause at server.mjs:');
  expect(stdout).toContain('2 runs');
});

test('SIGTERM ends an endless loop before its limit', async () => {
  const running = run('test', 'loop', '--option sim.busy-seconds=100000');
  // `running.kill` would send SIGKILL after 5 s, before a busy host has given the loop its time.
  const terminate = (): void => {
    try {
      process.kill(running.pid!, 'SIGTERM');
    } catch {
      // It has just exited.
    }
  };
  // The first signals may come before the loop, and end the run in the usual way.
  const first = setTimeout(() => timers.push(setInterval(terminate, 500)), 8000);
  const timers = [first];
  const { exitCode, signal } = await running;
  for (const timer of timers) clearTimeout(timer);
  expect([143, 'SIGTERM']).toContain(signal ?? exitCode);
});

test.each(['turns', 'subtle', 'patches'])(
  'a correct program with %s is valid, and repeats',
  async (mode) => {
    const { exitCode, stdout, stderr } = await run('test', mode, '--repeat 2 --check-determinism');
    expect(exitCode, stdout + stderr).toBe(0);
    const log = readFileSync(join(project.folder, 'results/latest/nodes/n1/stderr.log'), 'utf8');
    expect(log).toContain('started with yes true');
  },
);
