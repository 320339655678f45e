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
import type { ExploreMarks, Observation } from '../../src/core/model/explore.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const sources = ['bin', 'src', 'nodes', 'checkers', 'workloads', 'nemeses'];
const templates = ['dist/report', 'dist/overview'];
const settings = ['package.json', 'tsconfig.json', 'tsconfig.build.json'];
let copy: string;

beforeAll(() => {
  copy = mkdtempSync(join(tmpdir(), 'dsp-new-protocol-'));
  for (const path of [...sources, ...templates, ...settings])
    cpSync(join(root, path), join(copy, path), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
  cpSync(join(root, 'test/fixtures/new-protocol'), copy, { recursive: true });
  const registry = join(copy, 'src/wire/protocols/registry.ts');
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

const marksOf = <Name extends keyof ExploreMarks>(name: Name): ExploreMarks[Name][] =>
  recordsOf<{ f: string; value: ExploreMarks[Name] }>('history.jsonl')
    .filter(({ f }) => f === name)
    .map(({ value }) => value);

/** The counter before and after an execution. */
const countsOf = ({ rows }: Observation): [number, number] => [
  Number(rows[0]!.before!['value']),
  Number(rows[0]!.after!['value']),
];

/** Checks that all serial executions counted twice from one value, and returns that value. */
function expectRestoredCount(): number {
  const serial = marksOf('explore-subject').flatMap(({ references }) => references.serial.flat());
  expect(serial.length).toBeGreaterThan(1);
  const [start] = countsOf(serial[0]!);
  for (const each of serial) expect(countsOf(each)).toEqual([start, start + 2]);
  return start;
}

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
    expect(all).toContain('one update of counters.value was lost');
    const start = expectRestoredCount();
    const { observed } = marksOf('explore-trial').find(({ isRepetition }) => isRepetition)!;
    expect(observed.statements.map(({ text }) => text)).toEqual([
      'RECALL visits',
      'RECALL visits',
      `RETAIN visits ${start + 1}`,
      `RETAIN visits ${start + 1}`,
    ]);
    expect(countsOf(observed)).toEqual([start, start + 1]);
  });

  test('lets explore pass an atomic increment', async () => {
    const { exitCode, all } = await dsp('explore', '--only', 'atomic+atomic');
    expect(exitCode, all).toBe(0);
    expectRestoredCount();
  });
});
