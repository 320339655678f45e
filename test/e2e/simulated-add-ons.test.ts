/** Native add-ons from npm under the simulator, and starts that fail there. */
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { builtPackage } from '../support/built.ts';
import { commandsIn } from '../support/database-project.ts';
import { installLocked } from '../support/locked-packages.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

let project: OwnProject;
const { run, lines } = commandsIn(() => project);

beforeAll(async () => {
  project = await ownProject([]);
  cpSync('test/fixtures/add-ons', project.folder, { recursive: true });
  await installLocked('test/fixtures/add-ons', project.folder, builtPackage);
}, 600_000);
afterAll(() => project[Symbol.dispose]());

test('password hashes are correct, have distinct salts, and repeat under faults', async () => {
  const { exitCode, all } = await run('--system login --nemesis kill,pause --check-determinism');
  expect(exitCode, all).toBe(0);
  const results = lines('history.jsonl')
    .filter((line) => line.includes('"sums":'))
    .map((line) => JSON.parse(line).value as { sums: number[]; matches: boolean[] });
  const sums = results.flatMap((result) => result.sums);
  expect(new Set(sums).size).toBe(sums.length);
  expect(sums[0]).toBeTypeOf('number');
  expect(new Set(results.flatMap((result) => result.matches))).toEqual(new Set([true]));
});

async function expectFailure(system: string, status: number, message: RegExp, env = {}) {
  const { exitCode, all } = await run(`--system ${system} --nemesis none`, env);
  expect(all).toMatch(message);
  expect(all.match(/--runtime process/g), all).toHaveLength(1);
  expect(exitCode, all).toBe(status);
}

test('process.abort ends only the node, and calls no listener', () =>
  expectFailure('abort', 69, /during startup: SIGABRT, after logging "Error: no settings"/));

test.for([
  ['job', 69, /job migrate failed with SIGABRT/],
  ['spawn', 64, /child_process.spawn is not simulated/],
  ['add-on', 64, /native add-on of \S*msgpackr-extract, loaded at failing.cjs:13/],
] as const)(
  'a failed start suggests processes: %s',
  { tags: 'full' },
  ([system, status, message]) => expectFailure(system, status, message),
);

test('a configuration that fails only in the simulator suggests processes', { tags: 'full' }, () =>
  expectFailure('login', 64, /cannot be loaded: the clock is wrong/, { CHECK_DATE: '1' }),
);

test('MySQL is refused by name before it is set up', { tags: 'full' }, async () => {
  const bin = join(project.elsewhere, 'bin');
  mkdirSync(bin);
  // Under this name it hides an installed MariaDB.
  writeFileSync(join(bin, 'mariadbd'), '#!/bin/sh\necho mysqld Ver 8.4.2\n', { mode: 0o755 });
  symlinkSync('mariadbd', join(bin, 'mysqld'));
  const env = { PATH: `${bin}:${process.env['PATH']}` };
  await expectFailure('mysql', 69, /cannot run MySQL 8.4.2.*\n.*install MariaDB/, env);
});
