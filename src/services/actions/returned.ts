/**
 * Recognises an invariant that returns its violations instead of asserting.
 *
 * One result alone proves nothing: `({ http }) => http.get('/health')` is a correct check. But a
 * result that lists offending rows, counts them or describes them is empty before the load, and
 * non-empty only later.
 */
import { isGeneratorObject } from 'node:util/types';
import { shown } from '../../core/text/shown.ts';

/** Describes a result that no correct check returns. Returns undefined for any other. */
export function wrongResultOf(value: unknown): string | undefined {
  if (typeof value === 'boolean') return 'a boolean';
  if (isChaiAssertion(value)) return undefined;
  if (typeof value === 'function' || isGeneratorObject(value)) return 'code that was never run';
  const items: readonly unknown[] = Array.isArray(value) ? value : [value];
  const error = items.map((item) => ownField(item, 'reason') ?? item).find(isFailedAssertion);
  return error && `the error ${shown(error.message)}`;
}

/** Whether a result reports nothing: `[]`, `0`, `[{ count: '0' }]`, `{ ok: true }`. */
export function isBlank(value: unknown, depth = 4): boolean {
  if (typeof value === 'string') return /^(0|ok)?$/i.test(value);
  if (typeof value === 'boolean') return value;
  if (!value || isChaiAssertion(value)) return true;
  if (typeof value !== 'object' || value instanceof Error || depth === 0) return false;
  if (value instanceof Map || value instanceof Set) return value.size === 0;
  // A driver's result has metadata beside its rows, and so has one of `Promise.allSettled`.
  const rows = ownField(value, 'rows');
  if (Array.isArray(rows)) return isBlank(rows, depth - 1);
  if (ownField(value, 'status') === 'fulfilled')
    return isBlank(ownField(value, 'value'), depth - 1);
  return Object.values(value).every((inner) => isBlank(inner, depth - 1));
}

/** Searches the function's source, because an assertion that passes leaves no trace at run time. */
export const hasAssertions = (code: (context: never) => unknown): boolean =>
  /(assert|expect)[\w.$]*\)?\(/i.test(String(code).replaceAll(/\/\*[^]*?\*\/|\s\/\/.*/g, ''));

/** Other errors may be expected: chai-as-promised's `rejected` resolves to the error. */
const isFailedAssertion = (value: unknown): value is Error =>
  value instanceof Error && value.name === 'AssertionError';

/** Recognises the object that Chai's `expect(…)` returns, by its internal field. */
const isChaiAssertion = (value: unknown): boolean => ownField(value, '__flags') !== undefined;

/**
 * Reads an own property through its descriptor, because Chai's objects throw when an unknown
 * property is read.
 */
const ownField = (value: unknown, name: string): unknown =>
  Object.getOwnPropertyDescriptor(value ?? {}, name)?.value;
