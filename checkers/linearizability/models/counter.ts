/**
 * The model of a counter: add a number, which may be negative, and read. The result of an add is
 * ignored. The sum is a `bigint`, because rounding beyond 2^53 would depend on the order.
 */
import { dataError } from '../../../src/core/errors.ts';
import { illegal, type Model } from '../model.ts';
import { unknownFunction } from './register.ts';
import { outcomeSuffix } from './values.ts';

interface CounterCall {
  readonly kind: 'add' | 'read';
  readonly number: bigint;
}

const functions = ['add', 'read'];

export const counter = (): Model<bigint, CounterCall> => ({
  name: 'counter',
  description: 'a number that is added to and read',
  functions,
  initial: 0n,
  call({ f, input, output, outcome }) {
    if (f === 'add') return { kind: 'add', number: numberIn(input, 'an add') };
    if (f !== 'read') throw unknownFunction({ name: 'counter', functions }, f);
    // Null is a counter that does not exist yet.
    return {
      kind: 'read',
      number: outcome === 'ok' && output !== null ? numberIn(output, 'a read that is ok') : 0n,
    };
  },
  step(state, { kind, number }) {
    if (kind === 'add') return state + number;
    return state === number ? state : illegal;
  },
  readOnly: ({ kind }) => kind === 'read',
  nameCall: ({ kind, number }) => `${kind} ${number}`,
  describeCall({ kind, number }, outcome) {
    if (kind === 'add') return `add ${number}${outcomeSuffix(outcome)}`;
    return `read → ${outcome === 'ok' ? number : '?'}`;
  },
  describeState: String,
});

/** A whole number; histories store numbers beyond 2^53 as strings of digits. */
function numberIn(value: unknown, subject: string): bigint {
  if (typeof value === 'bigint') return value;
  if (Number.isSafeInteger(value)) return BigInt(value as number);
  if (typeof value === 'string' && /^-?\d{16,}$/.test(value)) return BigInt(value);
  throw dataError(`${subject} has no value that is a whole number`);
}
