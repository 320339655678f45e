/**
 * Marks the async context of user code: the clients, drivers and status requests of a
 * `dsp.config.ts`. Unawaited promises and connections without an error listener keep this context,
 * which distinguishes their late errors from bugs in dsp.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { format } from 'node:util';
import { DspError } from '../errors.ts';
import { isThrownByDsp } from './origin.ts';

export interface ErrorSink {
  (thrown: unknown): void;
  readonly onConsoleAssertion?: (failure: ConsoleAssertion) => void;
}

/** A failed `console.assert`, which by itself only prints. */
export class ConsoleAssertion extends Error {
  override readonly name = 'AssertionError';
}

const current = new AsyncLocalStorage<ErrorSink>();

/** Runs the work; `sink` receives the errors that it leaves unhandled. */
export const asUserCode = <T>(sink: ErrorSink, work: () => T): T => current.run(sink, work);

/**
 * The sink of the running code; in a handler of uncaught errors, that of the code that failed.
 * Undefined outside of user code.
 */
export const currentErrorSink = (): ErrorSink | undefined => current.getStore();

/** Whether an unhandled error belongs to user code. To be called in the error's handler. */
export const isOfUserCode = (thrown: unknown): boolean =>
  currentErrorSink() !== undefined && !isDspBug(thrown);

/**
 * User code also calls into dsp, so only these errors prove a bug in dsp. An aborted request's
 * error, for example, is created by the code that aborts it.
 */
const isDspBug = (thrown: unknown): boolean =>
  thrown instanceof DspError ||
  ([TypeError, ReferenceError, RangeError].some((type) => thrown instanceof type) &&
    isThrownByDsp(thrown));

let consoleWatchers = 0;
let plainAssert: Console['assert'];

/** Until this is disposed of, a failed `console.assert` goes to a sink that wants it. */
export function watchConsoleAssertions(): Disposable {
  if (consoleWatchers++ === 0) {
    plainAssert = Reflect.get(console, 'assert');
    Object.assign(console, { assert: watchedAssert });
  }
  return {
    [Symbol.dispose]() {
      if (--consoleWatchers === 0) Object.assign(console, { assert: plainAssert });
    },
  };
}

function watchedAssert(condition?: unknown, ...message: unknown[]): void {
  const report = currentErrorSink()?.onConsoleAssertion;
  if (report === undefined) Reflect.apply(plainAssert, console, [condition, ...message]);
  else if (!condition) report(new ConsoleAssertion(format(...message) || 'console.assert failed'));
}
