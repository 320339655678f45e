/**
 * What it takes to add a protocol: its folder and a line in the registry.
 *
 * `test/fixtures/new-protocol` has such a folder, and a project whose service uses the protocol.
 * Both go into a copy of the sources, in which only the registry is changed.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ExploreMarks } from '../../src/core/model/explore.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const sources = ['bin', 'src', 'nodes', 'checkers', 'workloads', 'nemeses', 'dist/report'];
const settings = ['package.json', 'tsconfig.json', 'tsconfig.build.json'];
let copy: string;

beforeAll(() => {
  copy = mkdtempSync(join(tmpdir(), 'dsp-new-protocol-'));
  for (const path of [...sources, ...settings])
    cpSync(join(root, path), join(copy, path), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
  cpSync(join(root, 'test/fixtures/new-protocol'), copy, { recursive: true });
  const registry = join(copy, 'src/core/protocols/registry.ts');
  const text = readFileSync(registry, 'utf8');
  expect(text).toContain('  http,\n');
  const imported = "import { tally } from './tally/protocol.ts';";
  writeFileSync(registry, `${imported}\n${text.replace('  http,\n', '  http,\n  tally,\n')}`);
});
afterAll(() => rmSync(copy, { recursive: true }));

const dsp = (...args: readonly string[]) =>
  execa(process.execPath, [join(copy, 'bin/dsp.js'), ...args], {
    cwd: join(copy, 'project'),
    reject: false,
    all: true,
    env: { CI: 'true', NO_COLOR: '1' },
  });

const recordsOf = <T>(file: string): T[] =>
  readFileSync(join(copy, 'project/results/latest', file), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as T);

type Trial = ExploreMarks['explore-trial'];

const trials = (): Trial[] =>
  recordsOf<{ f: string; value: Trial }>('history.jsonl')
    .filter(({ f }) => f === 'explore-trial')
    .map(({ value }) => value);

/** The counter before and after a trial. */
const counts = ({ observed }: Trial): string =>
  observed.rows
    .map(({ before, after }) => [before?.['value'], after?.['value']].join(' → '))
    .join();

describe('a protocol that is a folder and a line of the registry', () => {
  test('compiles', async () => {
    const options = { cwd: copy, preferLocal: true, reject: false };
    const compiled = await execa('tsc', ['-p', 'tsconfig.build.json', '--noEmit'], options);
    expect(compiled).toMatchObject({ stdout: '', exitCode: 0 });
  });

  test('has its traffic read in a run', async () => {
    const { all } = await dsp('test', '--nemesis', 'none', '--time-limit', '2');
    expect(all).not.toContain('was not read');
    expect(recordsOf('wire.jsonl'), all).toContainEqual(
      expect.objectContaining({
        protocol: 'tally',
        from: 'api',
        to: 'counters',
        result: expect.stringMatching(/^\d+$/),
      }),
    );
  });

  test('lets explore find a lost update, with the counter restored for each trial', async () => {
    const { exitCode, all } = await dsp('explore', '--only', 'racy+racy');
    expect(exitCode, all).toBe(1);
    const confirmed = trials().find(({ isRepetition }) => isRepetition)!;
    expect(confirmed.observed.statements.map(({ text }) => text)).toEqual([
      'RECALL visits',
      'RECALL visits',
      'RETAIN visits 1',
      'RETAIN visits 1',
    ]);
    expect(counts(confirmed)).toBe('0 → 1');
  });

  test('lets explore pass an atomic increment', async () => {
    const { exitCode, all } = await dsp('explore', '--only', 'atomic+atomic');
    expect(exitCode, all).toBe(0);
    expect(new Set(trials().map(counts))).toEqual(new Set(['0 → 2']));
  });
});
