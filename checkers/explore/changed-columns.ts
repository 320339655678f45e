/** Compares the two versions of a changed row. */
import type { RowChange } from '../../src/core/model/explore.ts';
import { json } from './masks.ts';

/** All columns of an inserted row, or those that differ in an updated one. */
export const changedColumns = ({ before, after = {} }: RowChange): string[] =>
  Object.keys(after).filter((column) => !before || !isSameValue(before[column], after[column]));

/** Each version has its own copy of a JSON value or an array. */
const isSameValue = (a: unknown, b: unknown): boolean =>
  a === b || (typeof b === 'object' && json(a) === json(b));
