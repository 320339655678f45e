/**
 * execa, for callers that handle a program's failure themselves. `env` replaces the environment
 * instead of extending it, and output is returned as it was written.
 */
import type { ChildProcess, SpawnOptions, SpawnSyncOptions } from 'node:child_process';
import { execa, execaSync, type Options, type SyncOptions, type SyncResult } from 'execa';

/** Waits for a program. If it did not start, `exitCode` is undefined and `cause` says why. */
export const runSync = (file: string, args: readonly string[], options: RunOptions = {}): Result =>
  execaSync(file, args, { ...common(), ...options } as SyncOptions) as Result;

type RunOptions = Pick<
  SpawnSyncOptions,
  'cwd' | 'env' | 'stdio' | 'input' | 'maxBuffer' | 'timeout' | 'killSignal'
>;
type Result = SyncResult<{ readonly reject: false }>;

/** Starts a program whose streams, messages and events the caller handles. */
export function startChild(
  file: string,
  args: readonly string[],
  options: Pick<SpawnOptions, 'cwd' | 'env' | 'stdio' | 'detached' | 'serialization'> & {
    /** Adds a channel for messages after the streams of `stdio`. */
    readonly ipc?: boolean;
  },
): ChildProcess {
  // execa passes any file descriptor on, although its types allow only the standard ones.
  const subprocess = execa(file, args, {
    ...common(),
    serialization: 'json',
    ...(options as Options),
    buffer: false,
  });
  const child = subprocess.nodeChildProcess;
  // After an error such as EMFILE, the child is a placeholder without events of its own.
  if (!child.spawnfile)
    void subprocess.then(({ cause }) => {
      child.emit('error', cause);
      child.emit('close', null, null);
    });
  return child;
}

const common = () => ({
  env: process.env,
  extendEnv: false,
  reject: false,
  stripFinalNewline: false,
});
