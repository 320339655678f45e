import { expect, test } from 'vitest';
import { hasMethod, parseRequestLine, printRequestLine, type RequestLine } from './request-line.ts';

test.for<[string, RequestLine]>([
  ['POST /orders → 201', { request: 'POST /orders', reply: '201' }],
  [
    'POST /graphql buy → 200 with errors',
    { request: 'POST /graphql buy', reply: '200 with errors' },
  ],
  ['GET /a → b → no reply', { request: 'GET /a → b', reply: 'no reply' }],
  ['a custom call', { request: 'a custom call' }],
  [
    'again at once at api-2: POST /a:b → reset',
    { request: 'POST /a:b', reply: 'reset', duplicate: { when: 'at once', node: 'api-2' } },
  ],
  ['again afterwards at n1', { request: '', duplicate: { when: 'afterwards', node: 'n1' } }],
])('parses and prints the stored line %j', ([line, parsed]) => {
  expect(parseRequestLine(line)).toEqual(parsed);
  expect(printRequestLine(parsed)).toBe(line);
});

test('matches the whole method, and never that of a duplicate', () => {
  const lines = ['GET / → 200', 'GETS / → 200', 'again at once at n1: GET / → 200'];
  expect(lines.map((line) => hasMethod(line, 'HEAD', 'GET'))).toEqual([true, false, false]);
});
