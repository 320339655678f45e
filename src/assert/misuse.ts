/**
 * Detects assertions that are called wrongly, such as with a promise or a function as condition.
 */
import type { AssertionKind } from './protocol.ts';

/** Returns an explanation of the misuse, or undefined for a correct call. */
export function misuseOf(
  kind: AssertionKind,
  condition: unknown,
  message: unknown,
): string | undefined {
  if (kind === 'reachable' || kind === 'unreachable')
    return typeof message === 'boolean' ? 'it takes a message, and no condition' : undefined;
  if (typeof condition === 'boolean') return undefined;
  if (typeof condition === 'function') return 'its condition is a function; call it';
  if (typeof condition === 'string' && condition !== '' && typeof message !== 'string')
    return 'pass the condition first, and then the message';
  return isPromiseLike(condition) ? 'its condition is a promise; await it' : undefined;
}

/**
 * Also detects a list of promises, as `rows.map(async …)` returns. Getters and proxies may throw.
 */
function isPromiseLike(value: unknown): boolean {
  try {
    const first: unknown = Array.isArray(value) ? value[0] : value;
    return typeof (first as { readonly then?: unknown } | undefined)?.then === 'function';
  } catch {
    return false;
  }
}
