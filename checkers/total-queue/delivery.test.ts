import { expect, test } from 'vitest';
import { checkHistory } from '../check-history.ts';
import { makeChecker } from '../registry.ts';

/** Each call is `f value [outcome]`, and takes a second. A redelivery may take three. */
async function judge(calls: string, guarantee = 'at-least-once'): Promise<string> {
  const entries = calls.split(', ').flatMap((call, process) => {
    const [f, text, type = 'ok' as const] = call.split(' ') as [string, string, ('fail' | 'info')?];
    const value: unknown = JSON.parse(text);
    return [
      {
        process,
        f,
        type: 'invoke' as const,
        value: f === 'receive' ? null : value,
        timeNs: process * 1e9,
      },
      { process, f, type, value, timeNs: process * 1e9 + 1 },
    ];
  });
  const checker = makeChecker({ checker: 'delivery', options: { guarantee, redeliveryMs: 3000 } });
  const { verdict, findings } = await checkHistory(checker, entries);
  return findings[0]?.type ?? verdict.verdict;
}

const empty = (count: number): string =>
  Array.from({ length: count }, () => 'receive null').join(', ');
const received = 'enqueue 1, receive 1';

test.for([
  [`${received}, acknowledge 1, ${empty(5)}`, 'valid'],
  [`${received}, acknowledge 1 info, ${empty(5)}`, 'valid'],
  [`${received}, acknowledge 1 fail, ${empty(5)}`, 'lost-message'],
  [`${received}, acknowledge 1 fail, ${empty(5)}, receive 1`, 'valid'],
  [`enqueue 1, receive null info, ${empty(5)}`, 'lost-message'],
  [`enqueue 1, ${empty(3)}, receive null info, ${empty(3)}`, 'unknown'],
  [`enqueue 1, ${empty(5)}, receive null info, ${empty(1)}`, 'lost-message'],
  [`${empty(5)}, enqueue 1, ${empty(3)}`, 'unknown'],
  [`${received}, enqueue 2 info, ${empty(5)}`, 'valid'],
  ['enqueue 1 fail, receive 1', 'unexpected-element'],
  ['receive 1, enqueue 1', 'unexpected-element'],
])('at least once, %s is %s', async ([calls, expected]) => {
  expect(await judge(calls!)).toBe(expected);
});

test.for([
  ['at-least-once', `${received}, acknowledge 1, receive 1`, 'valid'],
  ['exactly-once', `${received}, acknowledge 1, receive 1`, 'duplicated-element'],
  ['exactly-once', `${received}, acknowledge 1 info, receive 1`, 'valid'],
  ['at-most-once', `${received}, acknowledge 1 fail, receive 1`, 'duplicated-element'],
  ['at-most-once', `${received}, enqueue 2, ${empty(5)}`, 'valid'],
])('%s, %s is %s', async ([guarantee, calls, expected]) => {
  expect(await judge(calls!, guarantee)).toBe(expected);
});
