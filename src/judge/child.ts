/** Starts and ends the child processes in which checks run, and keeps the end of their stderr. */
import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';

export type Stdin = 'inherit' | 'ignore';

export interface ChildHandle {
  readonly process: ChildProcess;
  /** The end of its stderr. If V8 ended the process, this has the reason. */
  readonly exitMessage: () => string;
  readonly lastLine: () => string;
  /** Kills the process; resolves when it has ended. */
  end(): Promise<void>;
}

/**
 * Forks `NAME.ts` in the caller's folder, or `NAME.js` if the caller is compiled.
 *
 * @param callerUrl The caller's `import.meta.url`.
 * @param execArgv Node's own flags, such as the limit of its heap.
 * @param stdin Whether it inherits this process's standard input.
 */
export function startChild(
  callerUrl: string,
  name: string,
  execArgv: readonly string[],
  stdin: Stdin = 'ignore',
  variables: Readonly<Record<string, string>> = {},
): ChildHandle {
  const extension = callerUrl.endsWith('.ts') ? 'ts' : 'js';
  const child = fork(fileURLToPath(new URL(`./${name}.${extension}`, callerUrl)), {
    execArgv: [...execArgv],
    env: { ...process.env, ...variables },
    serialization: 'advanced',
    stdio: [stdin, 'ignore', 'pipe', 'ipc'],
  });
  let stderrTail = '';
  child.stderr!.setEncoding('utf8').on('data', (text: string) => {
    stderrTail = (stderrTail + text).slice(-exitMessageMax);
  });
  const ended = new Promise<void>((resolve) => {
    child.once('close', () => resolve()).once('error', () => resolve());
  });
  return {
    process: child,
    exitMessage: () => stderrTail,
    lastLine: () => stderrTail.trim().split('\n').at(-1) ?? '',
    async end() {
      child.kill('SIGKILL');
      await ended;
    },
  };
}

const exitMessageMax = 8192;

/** The limit of `setTimeout`; a longer timer would fire at once. */
export const timerMsMax = 2 ** 31 - 1;
