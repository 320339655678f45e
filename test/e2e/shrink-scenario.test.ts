/** `dsp shrink` of a real server that loses its last write at each start. */
import { appendFileSync, cpSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { readReproductions } from '../../src/store/reproduction.ts';
import { ownProject } from '../support/own-project.ts';

const programs = join(import.meta.dirname, '../../bench/verdicts/programs');
const timeout = 900_000;

test('a finding becomes a short test that fails until the bug is fixed', { timeout }, async () => {
  using project = await ownProject(['vitest']);
  const { folder } = project;
  cpSync(join(programs, 'registers'), folder, { recursive: true });
  cpSync(join(programs, 'shared'), join(folder, '../shared'), { recursive: true });
  cpSync(join(folder, 'node_modules'), join(folder, '../node_modules'), { recursive: true });
  project.write('../package.json', '{"type":"module"}');
  const latest = (): string => realpathSync(join(folder, 'results/latest'));
  const flags = '--option sweep.only=pause:all,kill:all --option bug=loses-last-write --rate 50';
  const found = await project.dsp('test', '--nemesis', 'sweep', '--seed', '1', ...flags.split(' '));
  expect(found.exitCode, found.stderr).toBe(1);
  const original = latest();

  const wrong = await project.dsp('shrink', '--finding', '9');
  expect([wrong.exitCode, wrong.stderr]).toEqual([
    64,
    expect.stringContaining('1 not-linearizable'),
  ]);
  const hurried = await project.dsp('shrink', '--budget-seconds', '1');
  expect([hurried.exitCode, latest(), readReproductions(original)]).toEqual([2, original, []]);

  const shrink = await project.dsp('shrink', '--jobs', '2');
  expect(shrink.exitCode, shrink.stderr).toBe(1);
  expect(shrink.stdout).toMatch(/fails \d+ times in \d+/);
  expect(readReproductions(original)).toMatchObject([{ steps: ['kill:all'] }]);
  const shrunk = latest();
  const path = join(shrunk, 'regression.test.ts');
  expect(await project.typeErrors(path)).toBe('');

  const text = readFileSync(path, 'utf8');
  const runSuite = (source: string) => {
    project.write('moved.test.ts', source);
    const args = ['node_modules/vitest/vitest.mjs', 'run', 'moved.test.ts'];
    return execa(process.execPath, args, { cwd: folder, reject: false, all: true });
  };
  expect((await runSuite(text)).all).toContain('AssertionError');
  const fixed = await runSuite(text.replace("bug: 'loses-last-write'", ''));
  expect(fixed.exitCode, fixed.all).toBe(0);

  const replay = await project.dsp('replay', shrunk);
  expect(replay.exitCode, replay.stderr).toBe(1);
  appendFileSync(join(shrunk, 'scenario.ts'), '// edited');
  expect((await project.dsp('replay', shrunk)).stderr).toContain('only if you name it yourself');
});
