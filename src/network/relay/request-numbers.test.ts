import { expect, test } from 'vitest';
import { RequestNumbers } from './request-numbers.ts';

function numbersOf(
  ...requests: readonly (readonly [bytes: string, words: string | undefined])[]
): number[] {
  const values = new RequestNumbers();
  for (const [bytes, words] of requests) values.note(Buffer.from(bytes, 'latin1'), words);
  return values.numbers;
}

const bind = 'INSERT INTO t VALUES ($1, $2)\0B\0\0\0\x1A\0\0\0\x0275\0\0\0\x08order-12\0\x01';

test.each([
  ['the parameters of PostgreSQL, not its placeholders', bind, [75, 12]],
  ['the arguments of Redis, not their lengths', '*2\r\n$4\r\nINCR\r\n$7\r\npost:22\r\n', [22]],
  [
    "HTTP's path and body, not its query and headers",
    'POST /orders/7?pin=1234 HTTP/1.1\r\nx-key: 99\r\n\r\n{"id":31}',
    [7, 31],
  ],
  [
    'no fraction, long number or part of a word or a UUID',
    '1.5 12345678 a1 3b 123e4567-e89b-4123-8456-426614174000 9',
    [9],
  ],
])('%s', (_, bytes, numbers) => {
  expect(numbersOf([bytes, 'a request'])).toEqual(numbers);
});

test('a commit has the numbers of its transaction, and the next request only its own', () => {
  const transaction = [
    ['SELECT 4', 'SELECT 4'],
    ['BEGIN', 'BEGIN'],
    [bind, 'INSERT'],
    ['COMMIT', 'COMMIT'],
  ] as const;
  expect(numbersOf(...transaction)).toEqual([75, 12]);
  expect(numbersOf(...transaction, ['SELECT 5', 'SELECT 5'])).toEqual([5]);
});

test.each([['login'], ['AUTH'], ['INFO, HELLO'], [undefined]])('%s has none', (words) => {
  expect(numbersOf(['SELECT 4', 'SELECT 4'], ['secret 1234', words])).toEqual([]);
});

test('a long list keeps both ends', () => {
  const all = Array.from({ length: 100 }, (_, at) => at + 1);
  expect(numbersOf([all.join(), 'UPDATE'])).toEqual([...all.slice(0, 12), ...all.slice(-12)]);
});
