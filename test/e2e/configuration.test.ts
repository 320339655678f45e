/**
 * A configuration file that dsp cannot use: no run passes without it, whatever it does to the
 * process that loads it.
 */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { launcher } from '../support/dsp.ts';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'dsp-configuration-'))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

/** `dsp …` in the folder of the configuration, without the output that it should not have. */
async function refused(args: readonly string[], env: Readonly<Record<string, string>> = {}) {
  const ended = await execa(process.execPath, [launcher, ...args], {
    cwd: folder,
    reject: false,
    stdin: 'ignore',
    env: { CI: 'true', NO_COLOR: '1', ...env },
  });
  expect(ended.stdout).toBe('');
  return { exitCode: ended.exitCode, stderr: ended.stderr };
}

const tries = [[['test']], [['campaign', '--runtime', 'sim']], [['list']]];

describe('a dsp.config.ts that never finishes loading', () => {
  test.each(tries)('dsp %j', async (args) => {
    write({ 'dsp.config.ts': 'await new Promise(() => {});\nexport default { nodes: 3 };' });
    const { exitCode, stderr } = await refused(args);
    expect(stderr).toMatch(/^dsp: dsp\.config\.ts never finishes loading: .*\n {2}hint: .*await/);
    expect(exitCode).toBe(64);
  });

  test('because two of its modules wait for each other', async () => {
    write({
      'dsp.config.ts': "await import('./other.ts');\nexport default { nodes: 3 };",
      'other.ts': "await import('./dsp.config.ts');",
    });
    const { exitCode, stderr } = await refused(['test', '--dry-run']);
    expect(stderr).toContain('dsp.config.ts never finishes loading');
    expect(exitCode).toBe(64);
  });

  test('though it keeps the process busy: until its time is over', async () => {
    write({ 'dsp.config.ts': 'setInterval(() => {}, 100);\nawait new Promise(() => {});' });
    const { exitCode, stderr } = await refused(['test'], { DSP_LOAD_SECONDS_MAX: '0.5' });
    expect(stderr).toMatch(/^dsp: dsp\.config\.ts has not finished loading after 0\.5 s\n/);
    expect(exitCode).toBe(64);
  });
});

describe('a module that ends the process', () => {
  test.each([
    ['at once', 'process.exit(0);'],
    ['with another status', 'process.exit(1);'],
    ['from a function', '\nconst end = () => process.exit();\nend();'],
    ['later', 'setTimeout(() => process.exit(0), 1);\nawait new Promise(() => {});'],
  ])('%s is named', async (_, text) => {
    write({
      'dsp.config.ts': "import './own/setup.ts';\nexport default {};",
      'own/setup.ts': text,
    });
    const { exitCode, stderr } = await refused(['test', '--runtime', 'sim']);
    expect(stderr).toMatch(/^dsp: own\/setup\.ts:\d called process\.exit\(\), and so ended dsp /);
    expect(exitCode).toBe(64);
  });

  test('after the command takes nothing of its status', async () => {
    write({
      'dsp.config.ts':
        "process.on('exit', () => (process.exitCode = 0));\nsetTimeout(() => process.exit(0), 500);\nexport default { nodes: 'x' };",
    });
    const { exitCode, stderr } = await refused(['test']);
    expect(stderr).toContain('nodes is "x"');
    expect(exitCode).toBe(64);
  });
});

describe('a dsp.config.ts that cannot be read', () => {
  const path = () => join(folder, 'dsp.config.ts');
  test.each([
    [
      'a link to nowhere',
      () => symlinkSync('gone.ts', path()),
      /is a link to gone\.ts, which is no/,
    ],
    ['a link to itself', () => symlinkSync('dsp.config.ts', path()), /cannot be read: ELOOP/],
    ['a folder', () => mkdirSync(path()), /is a folder: expected a file/],
  ])('%s', async (_, make, sentence) => {
    make();
    const { exitCode, stderr } = await refused(['test', '--dry-run']);
    expect(stderr).toMatch(/^dsp: dsp\.config\.ts .*$/);
    expect(stderr).toMatch(sentence);
    expect(exitCode).toBe(64);
  });

  test('a name that only looks like it', async () => {
    write({ 'dsp.config.json': '{ "nodes": 3 }' });
    const { exitCode, stderr } = await refused(['test', '--dry-run']);
    expect(stderr).toMatch(/^dsp: dsp\.config\.json looks like a configuration, but dsp does not/);
    expect(exitCode).toBe(64);
  });
});

test('a DSP_* variable that is none is refused', async () => {
  const { exitCode, stderr } = await refused(['test', '--dry-run'], { DSP_TIMELIMIT: '2' });
  expect(stderr).toMatch(
    /^dsp: unknown variable DSP_TIMELIMIT\n {2}hint: did you mean DSP_TIME_LIMIT\?$/,
  );
  expect(exitCode).toBe(64);
});

test('a configuration that awaits something that happens is loaded', async () => {
  write({
    'dsp.config.ts':
      'await new Promise((resolve) => setTimeout(resolve, 20));\nexport default { nodes: 4 };',
  });
  const { stdout } = await execa(process.execPath, [launcher, 'test', '--dry-run'], {
    cwd: folder,
  });
  expect(JSON.parse(stdout)).toMatchObject({ nodes: 4 });
});

test('a system that is defined but not selected gets a warning', async () => {
  write({
    'dsp.config.ts': `import { defineSystem } from '${new URL('../../src/index.ts', import.meta.url).href}';
      const shop = defineSystem({ roles: { api: { command: () => ['true'], ports: { client: 3000 } } } });
      export default { systems: { shop } };`,
  });
  const stderrOf = async (...flags: string[]): Promise<string> =>
    (await execa(process.execPath, [launcher, 'test', '--dry-run', ...flags], { cwd: folder }))
      .stderr;
  expect(await stderrOf()).toContain("not shop: add system: 'shop' to dsp.config.ts");
  const simulated = [launcher, 'test', '--runtime', 'sim', '--time-limit', '2', '--seed', '1'];
  const { stdout } = await execa(process.execPath, simulated, { cwd: folder, reject: false });
  expect(stdout).toMatch(/warning +this tests the demo/);
  expect(await stderrOf('--system', 'replicated-log')).toBe('');
});
