/**
 * Returns an operation's output as the type that a claim needs, or throws a `data` error that names
 * the entry.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import { EntryError } from '../../src/core/history/entry-error.ts';
import { truncatedJson } from './shown.ts';

export function listOutput(operation: Operation): readonly unknown[] {
  if (Array.isArray(operation.output)) return operation.output;
  throw unexpectedValueError(operation, operation.output, 'a list', operation.completeIndex);
}

/** Returns the output as a safe integer, because sums of other numbers are not exact. */
export function integerOutput(operation: Operation): number {
  if (Number.isSafeInteger(operation.output)) return operation.output as number;
  throw unexpectedValueError(
    operation,
    operation.output,
    'a whole number',
    operation.completeIndex,
  );
}

/** Creates the `data` error for an entry whose value is not what was `expected`. */
export function unexpectedValueError(
  { f, invokeIndex }: Operation,
  value: unknown,
  expected: string,
  index: number = invokeIndex,
): Error {
  return new EntryError(index, `${f} has ${truncatedJson(value)}, expected ${expected}`);
}
