/**
 * Runs the real command line, as a user does, and knows how to see whether anything of it is left.
 */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { vi } from 'vitest';
import { groupState } from '../../src/runtimes/supervisor/group.ts';
import { readRecords, type RunRecord } from '../../src/runtimes/leftovers/run-record.ts';
import { builtPackage } from './built.ts';

/** The launcher of the package that these sources build. */
export const launcher = join(builtPackage, 'bin', 'dsp.js');

/** A fresh folder for results, outside the checkout; the caller removes it. */
export const freshFolder = (): string => mkdtempSync(join(tmpdir(), 'dsp-e2e-'));

/**
 * The same for one test, with the temporary files of what it starts in `tmp`; call it in
 * `beforeEach` and return `remove`. Runs record there what they have started, so no run of another
 * test cleans up what one of this test leaves.
 */
export function isolatedFolder(): { readonly folder: string; readonly remove: () => void } {
  const folder = freshFolder();
  mkdirSync(join(folder, 'tmp'));
  vi.stubEnv('TMPDIR', join(folder, 'tmp'));
  const remove = (): void => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true, force: true });
  };
  return { folder, remove };
}

/**
 * Starts `dsp …`; any exit status is an answer, none is thrown. A text is split at its spaces.
 * `input` is what it finds on its standard input.
 */
export const dsp = (
  args: readonly string[] | string,
  env: Readonly<Record<string, string>> = {},
  input?: string,
) =>
  execa(process.execPath, [launcher, ...(typeof args === 'string' ? args.split(' ') : args)], {
    reject: false,
    ...(input === undefined ? { stdin: 'ignore' } : { input }),
    env: { CI: 'true', NO_COLOR: '1', ...env },
    cleanup: true,
    forceKillAfterDelay: false,
  });

/** The record of the run that writes below `folder`, while it is running. */
export const recordOf = (folder: string): RunRecord | undefined =>
  readRecords().find((record) => record.folder.startsWith(folder));

/** The pid of the run's reaper, which is told where the record is. Linux only. */
export const reaperOf = ({ path }: RunRecord): number | undefined =>
  readdirSync('/proc')
    .map(Number)
    .filter((pid) => pid > 0)
    .find((pid) => commandOf(pid).includes(path));

function commandOf(pid: number): readonly string[] {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0');
  } catch {
    return [];
  }
}

/** Resolves with the run's record once it has started as many groups as asked for. */
export const runningWith = (folder: string, groups: number): Promise<RunRecord> =>
  vi.waitUntil<RunRecord | undefined>(() => {
    const record = recordOf(folder);
    return record !== undefined && record.groups.length >= groups ? record : undefined;
  }, waiting);

/** Resolves when no group of the record is left and the record itself is gone. */
export async function nothingLeft(record: RunRecord): Promise<void> {
  await vi.waitUntil(() => record.groups.every(({ pid }) => groupState(pid) === 'gone'), waiting);
  await vi.waitUntil(() => !existsSync(record.path), waiting);
}

const waiting = { timeout: 200_000, interval: 50 };
