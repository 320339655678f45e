/** Formats values, lists and counts for the summaries of findings. */
import { grouped } from '../../src/core/text/numbers.ts';
import { hasTime, type Operation } from '../../src/core/history/operation.ts';
import { nsPerSecond } from '../../src/core/time.ts';

export function truncatedJson(value: unknown): string {
  const json = JSON.stringify(value) ?? 'nothing';
  return json.length > shownLengthMax ? `${json.slice(0, shownLengthMax)}…` : json;
}

/** `1, 5, 9 and 3 more`. */
export function shownList(values: readonly unknown[]): string {
  const first = values.slice(0, shownMax).map(truncatedJson).join(', ');
  return values.length > shownMax
    ? `${first} and ${grouped(values.length - shownMax)} more`
    : first;
}

/**
 * Returns, for example, `client 3 at 4.2 s`. The time is left out if the history has none, or if it
 * would round to 0.0 s.
 */
export function whoAndWhen(operation: Operation): string {
  const { process, callNs } = operation;
  if (!hasTime(operation) || callNs < nsPerSecond / 20) return `client ${process}`;
  return `client ${process} at ${(callNs / nsPerSecond).toFixed(1)} s`;
}

/** `1 element`, `1,033 elements`. */
export const counted = (count: number, noun: string): string =>
  `${grouped(count)} ${noun}${count === 1 ? '' : 's'}`;

/** `199 of 1,033 elements`. */
export const share = (count: number, total: number, noun: string): string =>
  `${grouped(count)} of ${counted(total, noun)}`;

const shownLengthMax = 60;
const shownMax = 5;
