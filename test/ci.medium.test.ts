/** The selection of tests for CI, the pinned versions, and the summary of the results. */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../src/core/host/scratch-folder.ts';
import { areaNames, testFilesOf } from './support/areas.ts';

test('every test file is in exactly one area', () => {
  const all = globSync('{src,nodes,workloads,checkers,nemeses,test}/**/*.test.ts', {
    exclude: ['test/fixtures'],
  });
  expect(areaNames.flatMap(testFilesOf).toSorted()).toEqual(all.toSorted());
});

test('CONTRIBUTING.md lists every area', () => {
  const page = readFileSync('CONTRIBUTING.md', 'utf8');
  expect(areaNames.filter((name) => !page.includes(`| \`${name}\` |`))).toEqual([]);
});

test('the workflow has a job for every area', () => {
  const [list] = /\["quick",[^\]]*\]/.exec(readFileSync('.github/workflows/ci.yml', 'utf8'))!;
  expect(JSON.parse(list)).toEqual(['quick', ...areaNames.toSorted()]);
});

/** Each step is a list of test results. */
function sumUp(flags: string, ...steps: readonly object[][]): SpawnSyncReturns<string> {
  using folder = scratchFolder();
  const paths = steps.map((assertionResults, step) => {
    const file = { name: `/${step}/project/a.test.ts`, assertionResults };
    const counts = { numPassedTests: 1, numFailedTests: 0, numFailedTestSuites: 0 };
    const path = join(folder.path, `${step}.json`);
    writeFileSync(path, JSON.stringify({ ...counts, testResults: [file] }));
    return path;
  });
  const args = ['scripts/sum-tests.ts', ...flags.split(' '), ...paths];
  return spawnSync(process.execPath, args, { encoding: 'utf8' });
}

const skipped = { fullName: 'a', status: 'skipped' };

test.each([
  ['passed', 0],
  ['skipped', 1],
])('a test that is skipped in one step and %s in the other gives status %i', (status, expected) => {
  expect(sumUp('--no-skips', [skipped], [{ ...skipped, status }]).status).toBe(expected);
});

test('a pair that needed another seed is named, and is no failure', () => {
  const { status, stdout } = sumUp('--no-skips', [
    { fullName: 'weak', status: 'passed', meta: { missedSeeds: ['seed 1: missed'] } },
    { fullName: 'strong', status: 'passed', meta: { missedSeeds: [] } },
  ]);
  expect(stdout).toContain('::: needed another seed (seed 1: missed): a.test.ts > weak\n');
  expect(stdout).not.toContain('strong');
  expect(status).toBe(0);
});

describe('a skipped test of the public histories', () => {
  const history = { fullName: 'etcd', status: 'skipped', tags: ['histories'] };

  test('is named, and is no failure where they are missing', () => {
    const { status, stdout } = sumUp('--no-skips --without-histories', [history]);
    expect(stdout).toContain('::: left out: a.test.ts > etcd\n');
    expect(status).toBe(0);
  });

  test('is a failure where they are present', () => {
    expect(sumUp('--no-skips', [history]).status).toBe(1);
  });

  test('does not excuse another skipped test', () => {
    const { status, stdout } = sumUp('--no-skips --without-histories', [history, skipped]);
    expect(stdout).toMatch(/skipped in all steps: a.test.ts > a\n1 passed, 1 failed\n$/);
    expect(status).toBe(1);
  });
});

describe('the check of versions', () => {
  const pinned = parseEnv(readFileSync('.ci/versions', 'utf8'))['etcd_version']!;

  function checkWithEtcd(version: string): SpawnSyncReturns<string> {
    using folder = scratchFolder();
    const program = `#!/bin/sh\necho 'etcd Version: ${version}'\necho 'Go Version: go1.19.8'\n`;
    writeFileSync(join(folder.path, 'etcd'), program, { mode: 0o755 });
    const env = { PATH: `${folder.path}:${process.env['PATH']}` };
    return spawnSync('bash', ['.ci/check-versions'], { env, encoding: 'utf8' });
  }

  test('names a server of another version', () => {
    const { status, stderr } = checkWithEtcd(`${pinned}1`);
    expect(stderr).toContain(`etcd is ${pinned}1, but the tests need ${pinned}\n`);
    expect(status).toBe(69);
  });

  test('does not name a server of the pinned version', () => {
    expect(checkWithEtcd(pinned).stderr).not.toContain('etcd');
  });
});
