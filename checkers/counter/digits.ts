/**
 * Exact checks for a counter whose amounts are distinct powers of three. Each add then has one
 * digit of the count in base 3, which says whether it was applied never, once or twice:
 *
 *   add 1 ok, add 3 ok, add 9 times out, read 7
 *
 * 7 is within the bounds 4 to 13, but it is 021 in base 3: the add of 3 was applied twice.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { violation, withStory } from '../claims/findings.ts';
import type { BoundedRead } from './bounds.ts';

const amountBase = 3;

export interface Digit {
  readonly amount: number;
  readonly add: Operation;
  /** Its position among the acknowledged adds; infinite if it is not one of them. */
  readonly rank: number;
}

/**
 * Returns a digit for each add, up to the first amount that is not a new power of three. There are
 * at most 34, because higher powers are not safe integers.
 */
export function digitsOf(adds: readonly Operation[], acknowledged: readonly Operation[]): Digit[] {
  const byAmount = new Map<number, Operation>();
  for (const add of adds) {
    const amount = add.input ?? 1;
    if (add.f === 'dec' || !isPowerOfBase(amount) || byAmount.has(amount)) break;
    byAmount.set(amount, add);
  }
  return Array.from(byAmount, ([amount, add]) => ({
    amount,
    add,
    rank: add.outcome === 'ok' ? acknowledged.indexOf(add) : Infinity,
  }));
}

function isPowerOfBase(amount: unknown): amount is number {
  if (!Number.isSafeInteger(amount)) return false;
  let power = 1;
  while (power < (amount as number)) power *= amountBase;
  return power === amount;
}

export interface WrongDigit {
  readonly finding: Finding;
  /** What is wrong with the value, such as `counts the add of 3 twice`. */
  readonly problem: string;
}

/** Returns a violation if no allowed combination of adds gives the read's value. */
export function wrongDigit(
  { operation: read, value, required }: BoundedRead,
  digits: readonly Digit[],
): WrongDigit | undefined {
  const timesOf = (amount: number): number => Math.floor(value / amount) % amountBase;
  const wrong = (type: string, problem: string, ...adds: readonly Operation[]): WrongDigit => ({
    finding: violation(type, `client ${read.process} read ${value}, which ${problem}`, [
      read,
      ...adds,
    ]),
    problem,
  });
  for (const { amount, add } of digits) {
    const times = timesOf(amount);
    if (times === 0) continue;
    if (times > 1) return wrong('counter-too-high', `counts the add of ${amount} twice`, add);
    if (add.invokeIndex > read.completeIndex!)
      return wrong('counter-too-high', `counts the add of ${amount} before it was invoked`, add);
    if (add.outcome === 'fail')
      return wrong('counter-too-high', `counts the failed add of ${amount}`, add);
  }
  // The read must include the first `required` acknowledged adds.
  const lost = digits.find(({ amount, rank }) => rank < required && timesOf(amount) === 0);
  if (lost !== undefined) {
    const low = wrong('counter-too-low', `lacks the acknowledged add of ${lost.amount}`, lost.add);
    return { ...low, finding: withStory(low.finding, ...carryOf(lost, digits, required, timesOf)) };
  }
  const explained = digits.reduce((sum, { amount }) => sum + timesOf(amount) * amount, 0);
  return explained === value ? undefined : wrong('counter-too-high', 'is not a sum of the adds');
}

/**
 * Returns a caveat if an add that looks lost may instead have been applied three times, which
 * carries into the next digit. That is possible if the next digit is set although its add was not
 * required.
 */
function carryOf(
  { amount }: Digit,
  digits: readonly Digit[],
  required: number,
  timesOf: (amount: number) => number,
): string[] {
  const next = amount * amountBase;
  const isRequired = digits.some((digit) => digit.amount === next && digit.rank < required);
  return isRequired || timesOf(next) === 0
    ? []
    : [`The sum is the same if the add of ${amount} was applied three times.`];
}
