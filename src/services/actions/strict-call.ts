/**
 * Calls an action, a hook or a check, and catches the failures that its promise does not report:
 * unhandled rejections, failed `console.assert` calls, and requests that are sent after it has
 * returned. Most of these come from a missing `await`.
 */
import { isPromise } from 'node:util/types';
import { messageOf } from '../../core/errors.ts';
import { errorOriginOf } from '../../core/host/origin.ts';
import { asUserCode, type ConsoleAssertion, currentErrorSink } from '../../core/host/user-code.ts';
import { bugOf, failedAssertionOf, isUserAssertion, isUserError } from './thrown.ts';

export class StrictCall {
  readonly #onUserBug: (problem: string) => void;
  /** The enclosing handler of uncaught errors. It gets those that are not from the user's code. */
  readonly #outerSink = currentErrorSink();
  /** Failures that were left unhandled while the function ran. It may still await them. */
  readonly #unhandled: unknown[] = [];
  #consoleFailure: ConsoleAssertion | undefined;
  #state: 'running' | 'returned' | 'threw' = 'running';

  /** `onUserBug` gets the end of a sentence about the function, possibly after `run` has ended. */
  constructor(onUserBug: (problem: string) => void) {
    this.#onUserBug = onUserBug;
  }

  /** Also awaits a returned list of promises, and throws the first failed `console.assert`. */
  async run(work: () => unknown): Promise<unknown> {
    try {
      let result = await asUserCode(this.#sink, work);
      if (Array.isArray(result) && result.some(isPromise)) result = await Promise.all(result);
      if (this.#consoleFailure !== undefined) throw this.#consoleFailure;
      this.#state = 'returned';
      for (const thrown of this.#unhandled) this.#sink(thrown);
      return result;
    } catch (thrown) {
      this.#state = 'threw';
      throw this.#consoleFailure ?? thrown;
    }
  }

  /**
   * Reports a request that this call sends after it has returned. A later call may reuse this one's
   * `http`, so the async context decides which call sent it.
   */
  onRequest(): void {
    if (this.#state === 'returned' && currentErrorSink() === this.#sink)
      this.#onUserBug(`sent a request after it had returned: ${awaitHint}`);
  }

  /**
   * Receives the uncaught errors of this call. A failed assertion that was not awaited is a bug in
   * the workload, and not a violation, because it may have raced with what it checks.
   */
  readonly #sink = Object.assign(
    (thrown: unknown): void => {
      const isUserBug = bugOf(thrown) !== undefined && errorOriginOf(thrown) !== undefined;
      if (!isUserAssertion(thrown) && !isUserError(thrown) && !isUserBug) this.#outerSink?.(thrown);
      else if (this.#state === 'running') this.#unhandled.push(thrown);
      else if (this.#state === 'returned') {
        const message = failedAssertionOf(thrown)?.message ?? messageOf(thrown);
        this.#onUserBug(
          `left a failure unhandled: ${message} (${errorOriginOf(thrown)}): ${awaitHint}`,
        );
      }
    },
    {
      onConsoleAssertion: (failure: ConsoleAssertion): void => {
        if (!isUserAssertion(failure)) return;
        if (this.#state === 'running') this.#consoleFailure ??= failure;
        else this.#sink(failure);
      },
    },
  );
}

export const awaitHint = 'is an await missing?';
