/** The steps of a transaction, each on one key, and their effect on the key's value. */
import type { Value } from '../../src/core/seams/system.ts';
import { isValue, keyLengthMax } from '../kit/values.ts';

export type TransactionStep =
  | readonly ['r', key: string]
  | readonly ['w', key: string, value: Value]
  /** Adds to a number; a missing value counts as 0. */
  | readonly ['add', key: string, amount: number]
  | readonly ['append', key: string, element: number]
  /** Writes `to` if the value is `from`. */
  | readonly ['swap', key: string, from: Value, to: Value];

export type Stored = Value | readonly number[];

export function valueAfter(step: TransactionStep, before: Stored): Stored {
  switch (step[0]) {
    case 'r':
      return before;
    case 'w':
      return step[2];
    case 'add':
      return Number(before) + step[2];
    case 'append':
      return [...(Array.isArray(before) ? (before as readonly number[]) : []), step[2]];
    case 'swap':
      return before === step[2] ? step[3] : before;
  }
}

/** Whether a client's input is a valid step. */
export function isStep(step: unknown): step is TransactionStep {
  if (!Array.isArray(step)) return false;
  const [kind, key, value, other] = step as readonly unknown[];
  if (typeof key !== 'string' || key.length > keyLengthMax) return false;
  if (kind === 'r') return true;
  if (kind === 'add' || kind === 'append') return Number.isSafeInteger(value);
  return (kind === 'w' && isValue(value)) || (kind === 'swap' && isValue(value) && isValue(other));
}
