/** The only place that converts a thrown value into a message and an exit status. */
import { asEnvironmentError, DspError, exitStatus, messageOf } from '../core/errors.ts';
import { parseFailure } from './parse-failure.ts';

export interface CommandFailure {
  readonly status: number;
  /** One sentence; empty if the error has already been reported. */
  readonly message: string;
  readonly hint: string | undefined;
  /** Shown with `--debug`. */
  readonly stack: string | undefined;
}

export function commandFailureOf(thrown: unknown): CommandFailure {
  const error = parseFailure(thrown) ?? asEnvironmentError(thrown);
  if (error instanceof DspError)
    return {
      status: error.exitStatus,
      message: error.code === 'harness' ? `the harness failed: ${error.message}` : error.message,
      hint: error.hint,
      stack: stackOf(error),
    };
  const requestedStatus = exitRequest(thrown);
  if (requestedStatus !== undefined)
    return { status: requestedStatus, message: '', hint: undefined, stack: undefined };
  return {
    status: exitStatus.harness,
    message: `the harness failed: ${messageOf(thrown)}`,
    hint: '--debug shows where',
    stack: stackOf(thrown),
  };
}

/** oclif ends a command early by throwing an error that only has an exit status. */
function exitRequest(thrown: unknown): number | undefined {
  if (!(thrown instanceof Error) || (thrown as NodeJS.ErrnoException).code !== 'EEXIT')
    return undefined;
  return (thrown as { oclif?: { exit?: number } }).oclif?.exit ?? exitStatus.valid;
}

/** The stack trace including its causes, which `error.stack` omits. */
function stackOf(thrown: unknown): string | undefined {
  if (!(thrown instanceof Error)) return undefined;
  const cause = stackOf(thrown.cause);
  return cause === undefined ? thrown.stack : `${thrown.stack}\ncaused by ${cause}`;
}
