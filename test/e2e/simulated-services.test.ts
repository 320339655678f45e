/**
 * Services on common frameworks, unchanged, under the simulator. `DSP_TEST_SIZE=50` makes 50 seeds.
 */
import { cpSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { builtPackage } from '../support/built.ts';
import { installLocked } from '../support/locked-packages.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';
import { scaled } from '../support/size.ts';

let project: OwnProject;
beforeAll(async () => {
  project = await ownProject([]);
  cpSync('test/fixtures/services', project.folder, { recursive: true });
  await installLocked('test/fixtures/services', project.folder, builtPackage);
});
afterAll(() => project[Symbol.dispose]());

const run = (flags: string) => project.dsp(...`test --seed 1 --quiet ${flags}`.split(' '));

test.each(['nest --nodes 3', 'koa', 'socket-io', 'y-websocket', 'mqtt'])(
  '%s is valid, and each seed repeats',
  { timeout: 900_000 },
  async (system) => {
    const flags = `--system ${system} --nemesis pause --check-determinism --repeat ${scaled(1)}`;
    const { exitCode, stdout, stderr } = await run(flags);
    expect(exitCode, stdout + stderr).toBe(0);
  },
);

test("a transport of pino writes to the node's log", async () => {
  await run('--system koa --nemesis none --time-limit 1 --option targets=one');
  const log = readFileSync(join(project.folder, 'results/latest/nodes/n1/stderr.log'), 'utf8');
  expect(log).toMatch(/INFO \(100\): POST \/sets\/\w+ in production/);
});

test('a native add-on is refused with its package, its line and a way around it', async () => {
  // Install scripts are off, so the binary is missing. A refused one is never read.
  const build = 'node_modules/better-sqlite3/build';
  mkdirSync(join(project.folder, build), { recursive: true });
  project.write(`${build}/better_sqlite3.node`, '');
  const { exitCode, stdout, stderr } = await run('--system native --nemesis none');
  expect(stdout + stderr).toMatch(
    /native add-on of better-sqlite3, loaded at native.js:3, is not simulated\n.*node:sqlite/,
  );
  expect(exitCode).toBe(64);
});
