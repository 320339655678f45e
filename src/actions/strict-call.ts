/** Calls an action or a check, and catches the failures that its own promise does not report. */
import { isPromise } from 'node:util/types';
import { messageOf } from '../core/errors.ts';
import { originOf } from '../core/host/origin.ts';
import { asUserCode, type ConsoleAssertion, currentErrorSink } from '../core/host/user-code.ts';
import { bugOf, failedAssertionOf, isOwnAssertion, isOwnError } from './thrown.ts';

export class StrictCall {
  readonly #onMistake: (problem: string) => void;
  readonly #outerSink = currentErrorSink();
  /** Failures that were left unhandled while the function ran. It may still await them. */
  readonly #unhandled: unknown[] = [];
  #consoleFailure: ConsoleAssertion | undefined;
  #state: 'running' | 'returned' | 'threw' = 'running';

  /** `problem` completes a sentence about the function, and may arrive after `run` has ended. */
  constructor(onMistake: (problem: string) => void) {
    this.#onMistake = onMistake;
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

  /** A later call may reuse this one's `http`, which the async context tells apart. */
  onRequest(): void {
    if (this.#state === 'returned' && currentErrorSink() === this.#sink)
      this.#onMistake(`sent a request after it had returned: ${awaitHint}`);
  }

  /** A failure that was not awaited is not a violation: it may have raced with what it checks. */
  readonly #sink = Object.assign(
    (thrown: unknown): void => {
      const isOwnBug = bugOf(thrown) !== undefined && originOf(thrown) !== undefined;
      if (!isOwnAssertion(thrown) && !isOwnError(thrown) && !isOwnBug) this.#outerSink?.(thrown);
      else if (this.#state === 'running') this.#unhandled.push(thrown);
      else if (this.#state === 'returned') {
        const message = failedAssertionOf(thrown)?.message ?? messageOf(thrown);
        this.#onMistake(`left a failure unhandled: ${message} (${originOf(thrown)}): ${awaitHint}`);
      }
    },
    {
      onConsoleAssertion: (failure: ConsoleAssertion): void => {
        if (!isOwnAssertion(failure)) return;
        if (this.#state === 'running') this.#consoleFailure ??= failure;
        else this.#sink(failure);
      },
    },
  );
}

export const awaitHint = 'is an await missing?';
