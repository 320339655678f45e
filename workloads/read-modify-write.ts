/**
 * Changes a value depending on its current one, with get and compare-and-set: read, swap, and start
 * over if another client was faster.
 *
 * A refused swap is assumed not to have happened, and is not verified. So a system that applies a
 * swap and reports a failure is detected by its final state.
 */
import { fail } from '../src/core/seams/client.ts';
import type { Value } from '../src/core/seams/system.ts';
import { workloadRefusals } from '../src/core/model/workload-refusals.ts';
import type { SwapCalls } from './register-calls.ts';

/** The new value, and the result to return once it is written. */
export interface ValueChange<Result> {
  readonly to: Value;
  readonly result: Result;
}

/** `change` returns undefined if there is nothing to change; then so does this function. */
export async function readModifyWrite<Result>(
  session: SwapCalls,
  key: string,
  signal: AbortSignal,
  change: (value: Value) => ValueChange<Result> | undefined,
): Promise<Result | undefined> {
  for (let tries = 0; tries < triesMax; tries++) {
    const from = await session.get(key, signal);
    const changed = change(from);
    if (changed === undefined) return undefined;
    if (await session['compare-and-set'](key, from, changed.to, signal)) return changed.result;
    if (signal.aborted) break;
  }
  throw fail(workloadRefusals.otherValue);
}

const triesMax = 5;

/** Parses the list of numbers that a register holds as a space-separated string. */
export const listIn = (value: Value): number[] =>
  value === null || value === '' ? [] : String(value).split(' ').map(Number);

/** The register's new value with `element` appended to its list. */
export const appended = (value: Value, element: number): string =>
  [...listIn(value), element].join(' ');
