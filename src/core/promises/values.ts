/** Tests for the values that promises may have. */
import { fields } from '../data/fields.ts';

export const isPositive = (value: unknown): boolean => Number.isFinite(value) && Number(value) > 0;

export const isBoolean = (value: unknown): boolean => typeof value === 'boolean';

export const isAmong = (words: readonly string[], value: unknown): boolean =>
  words.some((word) => word === value);

/** An object with this positive number, and nothing else. */
export const hasOnly = (field: string, value: unknown): boolean =>
  Object.keys(fields(value)).length === 1 && isPositive(fields(value)[field]);
