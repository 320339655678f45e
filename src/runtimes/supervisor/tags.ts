/**
 * Finds the daemons that a run has started. A daemon such as `epmd` leaves its node's process group
 * and is adopted by init, so it is recognised by a tag that only descendants inherit.
 *
 * The tag is an environment variable. On Linux a server also carries it as its limit of file locks,
 * which the kernel has not enforced since 2.4.25. That survives `env -i`, a change of user, and
 * programs such as Redis and nginx that overwrite their environment with a process title.
 */
import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { basename } from 'node:path';
import { signalAll } from './group.ts';
import type { PidMark } from './pid-mark.ts';
import { pidsInProc, procFile, psRows } from './process-table.ts';

const variable = 'DSP_PROCESS_TAG';

/** The 14 digits that all tags of the run with this record begin with. */
export function runTag(recordPath: string): string {
  const random = Number.parseInt(hash('sha256', basename(recordPath)).slice(0, 11), 16);
  return String(10 ** 13 + random);
}

export const nodeTag = (recordPath: string, index: number): string =>
  runTag(recordPath) + String(index).padStart(4, '0');

export const tagVariable = (tag: string): Readonly<Record<string, string>> => ({ [variable]: tag });

let canSetLimit: boolean | undefined;

/** The prefix of a command that gets the tag as its limit; empty where that is not possible. */
export function tagPrefix(tag: string): readonly string[] {
  const args = [`--locks=${tag}:`, '--'];
  canSetLimit ??= spawnSync('prlimit', [...args, 'true'], { stdio: 'ignore' }).status === 0;
  return canSetLimit ? ['prlimit', ...args] : [];
}

/** All processes with a node's tag, or with any tag of a run. None may be older than `since`. */
export const taggedProcesses = (tag: string, since?: PidMark): readonly number[] =>
  process.platform === 'linux' ? taggedInProc(tag, since) : taggedInPs(tag);

/** Signals those processes, and returns their pids. */
export const signalTagged = (
  tag: string,
  signal: NodeJS.Signals,
  since?: PidMark,
): readonly number[] => signalAll(() => taggedProcesses(tag, since), signal);

function taggedInProc(tag: string, since: PidMark | undefined): readonly number[] {
  const limit = new RegExp(`^Max file locks +${tag}`, 'm');
  return pidsInProc(since).filter(
    (pid) =>
      limit.test(procFile(pid, 'limits')) ||
      `\0${procFile(pid, 'environ')}`.includes(`\0${variable}=${tag}`),
  );
}

/**
 * Finds the tagged processes with `ps`, whose option `e` prints the environment after the command.
 */
const taggedInPs = (tag: string): readonly number[] =>
  (psRows('axeww', '-o', 'pid=', '-o', 'command=') ?? [])
    .filter((words) => words.some((word) => word.startsWith(`${variable}=${tag}`)))
    .map(([pid]) => Number(pid))
    .filter((pid) => pid > 1);
