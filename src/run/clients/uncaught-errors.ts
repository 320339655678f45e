/**
 * Errors that user code does not catch, such as a driver's rejected promise that is never awaited,
 * or an error of a connection without an error listener. They are no evidence about the system and
 * do not end the run: they are written to its log, and the verdict notes them.
 *
 * An uncaught error of dsp itself still goes to the other listeners of the process, and ends it.
 */
import { rootCauseOf } from '../../core/errors.ts';
import type { Entry } from '../../core/history/entry.ts';
import {
  currentErrorSink,
  isOfUserCode,
  type ErrorSink,
  watchConsoleAssertions,
} from '../../core/host/user-code.ts';
import { uncaughtListener } from '../../core/host/uncaught-listeners.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { currentProcess } from '../../simulator/process/node-process.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import { errorOriginOf } from '../../core/host/origin.ts';

/** The `f` of the mark, whose value is `{ message, origin }`. */
export const uncaughtError = 'uncaught-error';

/** The most distinct errors in the history, and the most errors in the log. */
const notesMax = 20;
const linesMax = 100;

export interface UncaughtErrors {
  readonly sink: ErrorSink;
  /** Records past and future errors in the history. */
  attach(interpreter: Pick<Interpreter, 'note'>): void;
}

/** Logs each error, up to a limit, and records each distinct one in the history once. */
export function uncaughtErrors(log: (line: string) => void): UncaughtErrors {
  const recorded = new Map<string, object>();
  let count = 0;
  let interpreter: Pick<Interpreter, 'note'> | undefined;
  return {
    sink(thrown) {
      count += 1;
      const message = rootCauseOf(thrown);
      const origin = errorOriginOf(thrown) ?? 'a client';
      if (count <= linesMax) log(`uncaught error of ${origin}: ${message}`);
      if (count === linesMax) log('further uncaught errors are left out');
      const kind = `${origin}: ${message}`;
      if (recorded.has(kind) || recorded.size >= notesMax) return;
      const value = { message, origin };
      recorded.set(kind, value);
      interpreter?.note(uncaughtError, value);
    },
    attach(opened) {
      interpreter = opened;
      for (const value of recorded.values()) opened.note(uncaughtError, value);
    },
  };
}

/** The verdict's note about an uncaught error, from its mark. */
export function uncaughtErrorNote({ index, value }: Entry): Finding {
  const { message, origin } = (value ?? {}) as Readonly<Record<string, unknown>>;
  return {
    type: uncaughtError,
    kind: 'note',
    summary: `${String(origin)} left an error uncaught: ${String(message)}`,
    entries: [index],
  };
}

/** Until this is disposed of, errors of user code go to its sink. */
export function interceptUncaughtErrors(): Disposable {
  const stack = new DisposableStack();
  stack.use(listen());
  stack.use(watchConsoleAssertions());
  return stack;
}

/** Installs a listener for uncaught errors. It returns true for an error that it has handled. */
const listen = uncaughtListener((_, thrown) => {
  // Work that a simulated node gave to real threads may finish after its cluster has stopped.
  if (currentProcess()?.state === 'dead') return true;
  const isUserError = isOfUserCode(thrown);
  if (isUserError) currentErrorSink()!(thrown);
  return isUserError;
});
