/** `dsp shrink` of a real server that loses its last write at each start. */
import { appendFileSync, cpSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { faultCountOf } from '../../src/campaign/shrink/fault-count.ts';
import { readVerdict } from '../../src/store/read-run.ts';
import { readReproductions } from '../../src/store/reproduction.ts';
import { ownProject } from '../support/own-project.ts';

const programs = join(import.meta.dirname, '../../bench/verdicts/programs');
const timeout = 900_000;

const latestIn = (folder: string): string => realpathSync(join(folder, 'results/latest'));

async function failedSweep(project: Awaited<ReturnType<typeof ownProject>>): Promise<string> {
  const { folder } = project;
  cpSync(join(programs, 'registers'), folder, { recursive: true });
  cpSync(join(programs, 'shared'), join(folder, '../shared'), { recursive: true });
  cpSync(join(folder, 'node_modules'), join(folder, '../node_modules'), { recursive: true });
  project.write('../package.json', '{"type":"module"}');
  const flags = '--option sweep.only=pause:all,kill:all --option bug=loses-last-write --rate 50';
  const found = await project.dsp('test', '--nemesis', 'sweep', '--seed', '1', ...flags.split(' '));
  expect(found.exitCode, found.stderr).toBe(1);
  return latestIn(folder);
}

test('a finding that does not recur gets a test, but no reproduction', { timeout }, async () => {
  using project = await ownProject(['vitest']);
  const original = await failedSweep(project);
  const server = readFileSync(join(project.folder, 'server.ts'), 'utf8');
  project.write('server.ts', server.replaceAll('loses-last-write', 'fixed'));

  const late = await project.dsp('shrink', '--budget-seconds', '1');
  expect([late.exitCode, late.stderr]).toEqual([
    1,
    expect.stringContaining('raise --budget-seconds'),
  ]);
  expect(latestIn(project.folder)).toBe(original);

  const shrink = await project.dsp('shrink', '--json', '--trials', '1');
  expect(shrink.exitCode, shrink.stderr).toBe(2);
  expect(JSON.parse(shrink.stdout)).toMatchObject({ verdict: 'valid' });
  const written = latestIn(project.folder);
  expect(readFileSync(join(written, 'regression.test.ts'), 'utf8')).toContain('did not show again');
  expect([original, written].flatMap(readReproductions)).toEqual([]);
});

test('a finding becomes a short test that fails until the bug is fixed', { timeout }, async () => {
  using project = await ownProject(['vitest']);
  const { folder } = project;
  const original = await failedSweep(project);

  const wrong = await project.dsp('shrink', '--finding', '9');
  expect([wrong.exitCode, wrong.stderr]).toEqual([
    64,
    expect.stringContaining('1 not-linearizable'),
  ]);

  const shrink = await project.dsp('shrink', '--jobs', '2');
  expect(shrink.exitCode, shrink.stderr).toBe(1);
  expect(shrink.stdout).toMatch(/fails \d+ times in \d+/);
  expect(readReproductions(original)).toMatchObject([{ steps: ['kill:all'] }]);
  const shrunk = latestIn(folder);
  expect(faultCountOf(readVerdict(shrunk))).toBeLessThanOrEqual(
    faultCountOf(readVerdict(original)),
  );
  const summaries = [original, shrunk].map((run) => readFileSync(join(run, 'summary.md'), 'utf8'));
  for (const summary of summaries) expect(summary).toMatch(/This fails [^]*step\('kill:all'\)/);
  expect(summaries.map((summary) => summary.includes('first found by'))).toEqual([true, false]);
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
