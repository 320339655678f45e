/**
 * Runs a user's script once, and knows the line of each of its calls. So a timeout, a fault
 * that missed and an error all name their line, and a forgotten `await` is noticed.
 */
import { userCallSiteIn } from '../../../config/user-call-site.ts';
import { DspError, messageOf, usageError } from '../../../core/errors.ts';
import type { ScenarioContext, ScenarioDefinition } from '../../../core/seams/scenario.ts';
import type { StepControls } from '../../controls.ts';
import { stopped } from '../../context/waits.ts';
import { Unreached } from '../../unreached.ts';

/** A script that makes no call for this long waits for something that dsp does not know of. */
const idleSecondsMax = 60;
const roundSecondsMax = 3600;
const pollMs = 10;

type Call = (...values: unknown[]) => unknown;

export class TracedScript {
  readonly #controls: StepControls;
  readonly #scenario: ScenarioDefinition;
  /** The calls that have not returned, each with its line. */
  readonly #open = new Map<Promise<unknown>, string>();
  /** An error passes through several calls if it comes from a `during`. */
  readonly #located = new WeakSet<Error>();
  #miss: string | undefined;
  #scriptError: Error | undefined;
  #isOver = false;
  #idleSeconds: () => number;

  constructor(controls: StepControls, scenario: ScenarioDefinition) {
    this.#controls = controls;
    this.#scenario = scenario;
    this.#idleSeconds = controls.stopwatch();
  }

  /** Resolves with why the round was not reached, if so. Rejects for an error in the script. */
  async run(context: ScenarioContext): Promise<Unreached | undefined> {
    const controls = this.#controls;
    const traced = {
      ...this.#traced(context),
      cluster: this.#traced(context.cluster),
      until: this.#traced(context.until),
    };
    let ending: { readonly error: Error | undefined } | undefined;
    const start = async (): Promise<void> => this.#scenario.run(traced);
    void start().then(
      () => (ending = { error: this.#forgottenAwait() }),
      (thrown: unknown) => (ending = { error: this.#locate(thrown, this.#lineIn(thrown)) }),
    );
    const isIdle = (): boolean => this.#open.size === 0 && this.#idleSeconds() > idleSecondsMax;
    await controls.lastUntil(() => ending !== undefined || isIdle(), roundSecondsMax, pollMs);
    this.#isOver = true;
    const error = this.#scriptError ?? (ending ? ending.error : this.#neverEnded(isIdle()));
    if (error && !(error instanceof Unreached)) throw error;
    // Another branch of a `Promise.all` may still be injecting a fault.
    await Promise.allSettled(this.#open.keys());
    return this.#miss === undefined ? error : new Unreached(this.#miss, error);
  }

  #traced<Calls extends object>(calls: Calls): Calls {
    const entries = Object.entries(calls).map(([name, value]: [string, unknown]) => [
      name,
      typeof value === 'function'
        ? (...values: unknown[]) => this.#call(value as Call, values)
        : value,
    ]);
    return Object.fromEntries(entries) as Calls;
  }

  #call(call: Call, values: readonly unknown[]): Promise<unknown> {
    const line = this.#lineIn(new Error('a call'));
    const result = this.#perform(() => call(...values), line).finally(() => {
      this.#open.delete(result);
      this.#idleSeconds = this.#controls.stopwatch();
    });
    this.#open.set(result, line);
    // The script may not await it.
    result.catch(() => {});
    return result;
  }

  async #perform(call: () => unknown, line: string): Promise<unknown> {
    const controls = this.#controls;
    try {
      if (this.#isOver || controls.mustStop()) throw stopped();
      const result = await call();
      const { missed } = controls.record;
      if (missed !== undefined) this.#miss ??= `${line}: ${missed}`;
      return result;
    } catch (thrown) {
      const error = this.#locate(thrown, line);
      // Kept here, because a script that ignores the error would pass without its fault.
      if (error instanceof Unreached) this.#miss ??= error.message;
      else this.#scriptError ??= error;
      throw error;
    }
  }

  #locate(thrown: unknown, line: string): Error {
    if (thrown instanceof Error && this.#located.has(thrown)) return thrown;
    const message = `${line}: ${messageOf(thrown)}`;
    const error =
      thrown instanceof Unreached
        ? new Unreached(message, thrown)
        : usageError(message, thrown instanceof DspError ? thrown.hint : undefined, thrown);
    this.#located.add(error);
    return error;
  }

  #lineIn(thrown: unknown): string {
    const stack = thrown instanceof Error ? thrown.stack : undefined;
    return userCallSiteIn(stack) ?? `scenario ${this.#scenario.name}`;
  }

  #forgottenAwait(): Error | undefined {
    const [line] = this.#open.values();
    return line === undefined
      ? undefined
      : usageError(`${line}: the scenario ended before this call`, 'add await');
  }

  #neverEnded(isIdle: boolean): Error {
    const { name } = this.#scenario;
    return isIdle
      ? usageError(
          `scenario ${name} made no call for ${idleSecondsMax} s`,
          'wait with until.condition or until.elapsed',
        )
      : usageError(
          `a round of scenario ${name} took more than ${roundSecondsMax} s`,
          'use repeat instead of a loop',
        );
  }
}
