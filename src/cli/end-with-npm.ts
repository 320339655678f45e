/**
 * Stops dsp when the `npx` or `npm run` that started it exits, as when a CI job is cancelled. npm
 * forwards signals only to the shell between them, and none if it is killed.
 *
 * Without npm, dsp outlives its shell, as any program does. So does a dsp that an npm script left
 * in the background, because its parent has already changed when this code runs.
 */
import { readFileSync } from 'node:fs';
import { groupState, parentOf } from '../runtimes/supervisor/group.ts';

const pollMs = 500;

/** Sends this process a SIGHUP when npm exits, so that the run heals, is judged and ends. */
export function endWithNpm(): void {
  if (process.env[setByNpm] === undefined) return;
  const parent = process.ppid;
  const ancestors = [...ancestorsUpToNpm(parent)];
  const timer = setInterval(() => {
    if (process.ppid === parent && ancestors.every((pid) => groupState(pid) !== 'gone')) return;
    clearInterval(timer);
    process.kill(process.pid, 'SIGHUP');
  }, pollMs);
  timer.unref();
}

/** The variable that npm sets for the processes it starts. Other package managers set it too. */
const setByNpm = 'npm_config_user_agent';

/** The ancestor processes up to and including npm, which is the first one without the variable. */
function* ancestorsUpToNpm(parent: number): Generator<number> {
  let pid: number | undefined = parent;
  for (; pid !== undefined && isFromNpm(pid); pid = parentOf(pid)) yield pid;
  // A parent in another PID namespace has the id 0, and cannot be watched.
  if (pid !== undefined && pid !== 0) yield pid;
}

/**
 * Whether the process has npm's variable. This can be read only on Linux; on other systems npm's
 * shell is replaced by the program that it starts, so watching the parent is enough.
 */
function isFromNpm(pid: number): boolean {
  try {
    return readFileSync(`/proc/${pid}/environ`, 'utf8').includes(`\0${setByNpm}=`);
  } catch {
    return false;
  }
}
