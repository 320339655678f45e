/** Idle processes that keep namespaces open, so that these outlive the nodes which use them. */
import { once } from 'node:events';
import { resolve } from 'node:path';
import { execa } from 'execa';
import { joinUserNamespace } from '../../core/host/privileges.ts';
import { commandLine } from '../../core/text/shell-quoting.ts';
import type { Supervisor } from './supervisor.ts';

export interface NamespaceHolder {
  readonly pid: number;
  readonly ended: Promise<unknown>;
  /** Ends the holder. Its namespaces end with their last process. */
  release(): Promise<void>;
}

/**
 * Starts a holder through `prefix`, which creates the namespaces. It ends with the supervisor at
 * the latest. Resolves with the error output if the prefix fails.
 */
export async function holdNamespaces(
  prefix: readonly string[],
  supervisor: Pick<Supervisor, 'started' | 'ended'>,
  description: string,
  waiting = 'read end',
): Promise<NamespaceHolder | string> {
  // The holder prints a line once the namespaces exist, and then waits for its input to end.
  const [file, ...args] = [...prefix, 'sh', '-c', `echo; ${waiting}`];
  const holder = execa(file, args, { detached: true, reject: false });
  const { pid } = holder;
  if (pid === undefined) return `${file} could not be started`;
  supervisor.started(pid, description);
  const ended = holder.finally(() => supervisor.ended(pid));
  const failure = await Promise.race([ended, once(holder.stdout, 'data').then(() => undefined)]);
  if (failure) return failure.stderr;
  return {
    pid,
    ended,
    async release() {
      holder.kill('SIGKILL');
      await ended;
    },
  };
}

/**
 * Holds a pid namespace, and a mount namespace with its /proc. The first process ignores SIGCHLD,
 * so that the kernel reaps the daemons which it adopts, and no signal from within can end it. In a
 * container that hides parts of /proc, the kernel allows no new one, and the container's stays.
 */
export function holdProcesses(
  prefix: readonly string[],
  supervisor: Pick<Supervisor, 'started' | 'ended'>,
): Promise<NamespaceHolder | string> {
  const unshare = ['unshare', '--mount', '--pid', '--fork', '--kill-child'];
  const withProc = ['sh', '-c', 'mount -n -t proc proc /proc 2>/dev/null; exec "$@"', 'dsp'];
  const command = [...prefix, ...unshare, ...withProc];
  return holdNamespaces(command, supervisor, 'processes', 'exec env --ignore-signal=CHLD cat');
}

/** With `pid`, nsenter stays as the program's parent, and passes its exit status or signal on. */
const namespaceFiles = { ipc: 'ipc', pid: 'pid_for_children' } as const;

/**
 * A command prefix that enters the mount namespace of a process, and the `others` named. That
 * resets the working folder, so a shell changes to `workingFolder`, or back to the earlier one.
 */
export function inMountsOf(
  pid: number,
  workingFolder: string | undefined,
  ...others: readonly (keyof typeof namespaceFiles)[]
): readonly string[] {
  const enter = [
    'nsenter',
    ...joinUserNamespace(pid),
    `--mount=/proc/${pid}/ns/mnt`,
    ...others.map((kind) => `--${kind}=/proc/${pid}/ns/${namespaceFiles[kind]}`),
    'sh',
    '-c',
    'cd "$0" && exec "$@"',
  ];
  return workingFolder === undefined
    ? ['sh', '-c', `exec ${commandLine(enter)} "$PWD" "$@"`, 'dsp']
    : [...enter, resolve(workingFolder)];
}
