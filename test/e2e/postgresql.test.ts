/**
 * What examples/postgresql promises beside its findings, which `npm run examples` shows: snapshot
 * isolation, no memory left behind, and a sentence for each mistake.
 */
import { cpSync, globSync, readdirSync, rmSync } from 'node:fs';
import { basename } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { builtPackage } from '../support/built.ts';
import { freshFolder, launcher } from '../support/dsp.ts';
import { installLocked } from '../support/locked-packages.ts';
import { isAvailable } from '../support/needs.ts';

const programs = '/usr/lib/postgresql/*/bin/initdb';
const isInstalled = isAvailable(
  'postgresql',
  globSync(programs).length > 0 ? undefined : `${programs} is missing`,
);

let folder: string;
beforeAll(async () => {
  folder = freshFolder();
  const filter = (path: string): boolean => !['node_modules', 'results'].includes(basename(path));
  cpSync('examples/postgresql', folder, { recursive: true, filter });
  await installLocked('examples/postgresql', folder, builtPackage);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const run = (flags: string) =>
  execa(process.execPath, [launcher, 'test', ...flags.split(' '), '--json', '--quiet'], {
    cwd: folder,
    reject: false,
    stdin: 'ignore',
    env: { CI: 'true', NO_COLOR: '1' },
  });

const sharedMemory = () => readdirSync('/dev/shm').filter((name) => name.startsWith('PostgreSQL'));

describe.runIf(isInstalled)('PostgreSQL', () => {
  test('keeps snapshot isolation at REPEATABLE READ, and its memory is given back', async () => {
    const shared = sharedMemory();
    const levels = '--option isolation=repeatable-read --option consistency=snapshot-isolation';
    const { stdout } = await run(`--time-limit 10 --workload append ${levels}`);
    expect(JSON.parse(stdout) as VerdictFile).toMatchObject({ verdict: 'valid' });
    // Another test file may be building a template, which has such memory for a few seconds.
    const added = () => sharedMemory().filter((name) => !shared.includes(name));
    await expect.poll(added, { timeout: 60_000 }).toEqual([]);
  });
});

describe('one sentence says', () => {
  test.each([
    [
      'which levels the database offers',
      'isolation=snapshot',
      '--option isolation is "snapshot", not read-committed or repeatable-read or serializable',
    ],
    [
      'that an isolation level is not known',
      'consistency=serialisable',
      'consistency: the isolation level serialisable is not known',
    ],
  ])('%s', async (_, option, sentence) => {
    const { exitCode, stderr } = await run(`--option ${option}`);
    expect(stderr).toContain(sentence);
    expect(exitCode).toBe(64);
  });
});
