/**
 * Reads the values of a run's phase marks. They may have any shape, because a history may come from
 * other tools.
 */
import type { Entry } from '../../src/core/history/entry.ts';

/** Returns a field of the mark's value, or undefined if it is missing. */
export const fieldOf = ({ value }: Entry, field: string): unknown =>
  (value as Record<string, unknown> | null | undefined)?.[field];

/** Returns the field if it is a finite number. */
export const numberInMark = (entry: Entry, field: string): number | undefined => {
  const found = fieldOf(entry, field);
  return typeof found === 'number' && Number.isFinite(found) ? found : undefined;
};

/** Returns the field if it is a non-negative integer. */
export const wholeNumberIn = (entry: Entry, field: string): number | undefined => {
  const found = numberInMark(entry, field);
  return found !== undefined && Number.isInteger(found) && found >= 0 ? found : undefined;
};
