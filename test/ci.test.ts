/** The selection of tests for CI, and the summary of their results. */
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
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

test.each([
  ['passed', 0],
  ['skipped', 1],
])('a test that is skipped in one step and %s in the other gives status %i', (other, expected) => {
  using folder = scratchFolder();
  const paths = ['skipped', other].map((status, step) => {
    const file = {
      name: `/${step}/project/a.test.ts`,
      assertionResults: [{ fullName: 'a', status }],
    };
    const counts = { numPassedTests: 1, numFailedTests: 0, numFailedTestSuites: 0 };
    const path = join(folder.path, `${step}.json`);
    writeFileSync(path, JSON.stringify({ ...counts, testResults: [file] }));
    return path;
  });
  const { status } = spawnSync(process.execPath, ['scripts/sum-tests.ts', '--no-skips', ...paths]);
  expect(status).toBe(expected);
});
