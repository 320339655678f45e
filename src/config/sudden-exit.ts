/**
 * Detects that a user's code ends this process. `process.exit()` in a module that a configuration
 * imports would end dsp with the status of success, although nothing was tested.
 */
import { writeSync } from 'node:fs';
import { exitStatus } from '../core/errors.ts';
import { userCallSiteIn } from './user-call-site.ts';

/**
 * Until it is disposed of, a call of `process.exit()` in a user's code is reported on stderr and
 * gives the exit status of a failure.
 */
export function refuseExit(formatMessage = defaultMessage): Disposable {
  const onExit = (): void => {
    if (isExitOfUser(formatMessage)) process.exitCode = exitStatus.usage;
  };
  process.on('exit', onExit);
  return { [Symbol.dispose]: () => void process.off('exit', onExit) };
}

/**
 * For listeners of `exit`: whether a user's code has called `process.exit()`. The first call also
 * writes the line of the code to stderr.
 */
export function isExitOfUser(formatMessage = defaultMessage): boolean {
  if (hasReported) return true;
  const callSite = callerOfExit();
  if (callSite === undefined) return false;
  writeSync(2, `${formatMessage(callSite)}\n`);
  return (hasReported = true);
}

let hasReported = false;

const defaultMessage = (callSite: string): string =>
  `dsp: ${callSite} called process.exit(), and so ended dsp before there was a verdict`;

/** Node.js calls the listeners from within `process.exit()`, so its caller is on the stack. */
function callerOfExit(): string | undefined {
  const previousLimit = Error.stackTraceLimit;
  Error.stackTraceLimit = Number.POSITIVE_INFINITY;
  const frames = (new Error('exit').stack ?? '').split('\n');
  Error.stackTraceLimit = previousLimit;
  const exit = frames.findIndex((frame) => frame.includes('at process.exit'));
  return exit < 0 ? undefined : userCallSiteIn(frames.slice(exit + 1).join('\n'));
}
