/**
 * Runs one command and maps its result to an exit status.
 *
 * A command returns its exit status, and throws a DspError for anything that the user can fix; any
 * other error is a bug in dsp. stdout is for data, and stderr for messages. It is not an error if
 * the reader of stdout closes it early.
 */
import { run } from '@oclif/core';
import { isExitOfUser } from '../config/sudden-exit.ts';
import { exitStatus, messageOf } from '../core/errors.ts';
import { reportFatalErrorsBy } from '../core/host/fatal.ts';
import { isOfUserCode } from '../core/host/user-code.ts';
import { endWithNpm } from './end-with-npm.ts';
import { commandFailureOf } from './failure.ts';
import { loadOclif } from './oclif.ts';
import { printMessageSync } from './output.ts';
import { refuseUnknownCommand } from './unknown-command.ts';

/**
 * Runs the command in `argv` and sets the process's exit status. If anything else ends the process,
 * such as a user's code, the status is that of a failure.
 */
export async function runCommand(argv: readonly string[]): Promise<void> {
  const debug = argv.includes('--debug');
  ignoreBrokenPipes();
  endWithNpm();
  // By default this signal ends the process. With a listener, a write beyond the limit of a file's
  // size fails with an error instead.
  process.on('SIGXFSZ', () => {});
  process.on('uncaughtException', (thrown) => die(thrown, debug));
  process.on('unhandledRejection', (thrown) => die(thrown, debug));
  process.on('exit', enforceStatus);
  reportFatalErrorsBy((error) => void report(error, debug));
  try {
    const config = await loadOclif(argv);
    refuseUnknownCommand(argv, config);
    const result: unknown = await run([...argv], config);
    status = typeof result === 'number' ? result : exitStatus.valid;
  } catch (thrown) {
    status = report(thrown, debug);
  }
  process.exitCode = status;
  // Moves this listener to the end, so that listeners added by the command cannot change the
  // status.
  process.off('exit', enforceStatus).on('exit', enforceStatus);
  exitAfterGrace();
}

/** The command's exit status; undefined until it has ended. */
let status: number | undefined;

/** Runs on exit, and overrides any exit code that other code has set. */
function enforceStatus(): void {
  status ??= reportEarlyExit();
  process.exitCode = status;
}

/** Reports that the process is exiting before the command has finished, and returns the status. */
function reportEarlyExit(): number {
  // The user's code called `process.exit`, for example in the configuration.
  if (isExitOfUser()) return exitStatus.usage;
  printMessageSync('dsp: the harness failed: the command ended without a result');
  return exitStatus.harness;
}

/** Prints the error, and returns its exit status. */
function report(thrown: unknown, debug: boolean): number {
  const { status, message, hint, stack } = commandFailureOf(thrown);
  const lines = [`dsp: ${message}`, ...(hint === undefined ? [] : [`  hint: ${hint}`])];
  if (debug && stack !== undefined) lines.push(...stack.split('\n'));
  if (message !== '') printMessageSync(lines);
  return status;
}

/**
 * After an uncaught error the state of the run is unknown, so the process ends at once. Nodes and
 * proxies end when the controller does.
 */
function die(thrown: unknown, debug: boolean): void {
  // The terminal was closed. The SIGHUP that follows ends the run normally.
  if (messageOf(thrown) === 'write EIO') return;
  // An error from the user's code does not end dsp. It may come, for example, from a connection
  // that a driver left open after its run, which has already been judged.
  if (isOfUserCode(thrown)) return;
  status = report(thrown, debug);
  process.exit(status);
}

function ignoreBrokenPipes(): void {
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE') throw error;
    });
  }
}

const graceMs = 5000;

/**
 * Exits soon even if a handle is still open, which would block a CI job. The timer itself does not
 * keep the process running.
 */
function exitAfterGrace(): void {
  setTimeout(() => process.exit(), graceMs).unref();
}
