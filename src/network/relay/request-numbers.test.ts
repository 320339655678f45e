import { expect, test } from 'vitest';
import { redactionScope } from '../../redaction/current.ts';
import { numbersIn } from './request-numbers.ts';

function numbersOf(protocol: string, text: string, ...parameters: string[]): number[] {
  using _ = redactionScope();
  return numbersIn([{ protocol, text, parameters }]);
}

test('takes the parameters of a statement, but not its placeholders', () => {
  const insert = 'INSERT INTO orders (id, name) VALUES ($1, $2)';
  expect(numbersOf('postgresql', insert, '75', "'order-12'")).toEqual([75, 12]);
});

test('takes the path and body of an HTTP call, but not its query', () => {
  expect(numbersOf('http', 'POST /orders/7?page=3', '{"id":31}')).toEqual([7, 31]);
});

test('skips fractions, long numbers, and parts of words and UUIDs', () => {
  const values = '1.5 12345678 a1 3b 123e4567-e89b-4123-8456-426614174000 9';
  expect(numbersOf('http', 'POST /', values)).toEqual([9]);
});

test('skips secrets and logins', () => {
  const update = 'UPDATE users SET password = $1 WHERE id = $2';
  expect(numbersOf('postgresql', update, "'482913'", '5')).toEqual([5]);
  expect(numbersOf('http', 'POST /users/5', '{"password":482913}')).toEqual([5]);
  expect(numbersOf('redis', 'HELLO 3')).toEqual([]);
});

test('keeps both ends of a long list', () => {
  const all = Array.from({ length: 100 }, (_, index) => index + 1);
  expect(numbersOf('http', 'POST /', all.join())).toEqual([...all.slice(0, 12), ...all.slice(-12)]);
});
