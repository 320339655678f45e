/**
 * `clientProgram()`: a `connect` whose sessions are served by a program in any language. Its result
 * only carries the command. The run starts and ends the processes, because it knows how many it
 * needs, and because a `dsp.config.ts` may import another copy of the package than the one that
 * runs.
 */
import type { KnownCalls } from '../../../workloads/registry.ts';
import { harnessError } from '../../core/errors.ts';
import { fillInMark, unfinishedClient } from '../../core/seams/client-bug.ts';
import { withProgram } from '../../core/seams/client-program.ts';
import type { LeaveCall, OptionValues, SessionFields } from '../../core/seams/system.ts';

/** Program and arguments, or a function of the values of `--option` that returns them. */
export type ClientCommand =
  | readonly string[]
  | ((context: { readonly options: OptionValues }) => readonly string[]);

/** The session of a client program. It has `call`, and the calls that the system `offers`. */
export type ProgramSession = KnownCalls &
  LeaveCall &
  SessionFields & {
    /**
     * Sends a call with JSON arguments, and resolves to the `value` of its result. Throws the
     * program's `fail` or `info`.
     */
    call<Result = unknown>(name: string, ...args: readonly unknown[]): Promise<Result>;
  };

/**
 * The value of a system's `connect` for a client that reads calls from stdin and writes results to
 * stdout, one JSON line each: see docs/guides/client-programs.md. It starts in the configuration's
 * folder.
 */
export function clientProgram(command: ClientCommand): () => Promise<ProgramSession> {
  if (Array.isArray(command) && command.includes(fillInMark))
    throw unfinishedClient('the command of clientProgram()');
  const connect = () =>
    Promise.reject(
      harnessError(
        'the result of clientProgram() was called, and must be the value of connect itself',
        "connect: clientProgram(['python3', 'client.py'])",
      ),
    );
  return withProgram(connect, command);
}
