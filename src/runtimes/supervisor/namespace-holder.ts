/** Idle processes that keep namespaces open, so that these outlive the nodes which use them. */
import { once } from 'node:events';
import { resolve } from 'node:path';
import { execa } from 'execa';
import { joinUserNamespace } from '../../core/host/privileges.ts';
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
): Promise<NamespaceHolder | string> {
  // The holder prints a line once the namespaces exist, and then waits for its input to end.
  const [file, ...args] = [...prefix, 'sh', '-c', 'echo; read end'];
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
 * A command prefix that enters the mount namespace of a process, and the `others` named. That
 * resets the working folder, so a shell changes back to it.
 */
export const inMountsOf = (
  pid: number,
  workingFolder: string,
  ...others: readonly 'ipc'[]
): readonly string[] => [
  'nsenter',
  ...joinUserNamespace(pid),
  `--mount=/proc/${pid}/ns/mnt`,
  ...others.map((kind) => `--${kind}=/proc/${pid}/ns/${kind}`),
  'sh',
  '-c',
  'cd "$0" && exec "$@"',
  resolve(workingFolder),
];
