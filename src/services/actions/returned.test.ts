import { AssertionError } from 'node:assert';
import { chai, expect, test } from 'vitest';
import { isBlank, wrongResultOf } from './returned.ts';

test.each<[unknown, unknown]>([
  [[], [{ seat: 4 }]],
  [0, 2],
  [undefined, 'booked twice'],
  [null, new Error('booked twice')],
  [[{ count: '0' }], [{ count: '2' }]],
  [
    { command: 'SELECT', rows: [] },
    { command: 'SELECT', rows: [{ seat: 4 }] },
  ],
  [
    [true, true],
    [true, false],
  ],
  [new Set(), new Set([4])],
  [[{ status: 'fulfilled' }], [{ status: 'rejected', reason: 'no' }]],
])('%j reports nothing, unlike %j', (blank, other) => {
  expect([isBlank(blank), isBlank(other)]).toEqual([true, false]);
});

test("accepts Chai's assertion objects", () => {
  const passed = chai.expect([4]).to.have.length(1);
  expect([wrongResultOf(passed), wrongResultOf([passed])]).toEqual([undefined, undefined]);
  expect(isBlank([passed])).toBe(true);
});

test('rejects booleans, functions and failed assertions', () => {
  const settled = [{ status: 'rejected', reason: new AssertionError({ message: 'no' }) }];
  expect([true, () => {}, settled].map(wrongResultOf)).toEqual([
    'a boolean',
    'code that was never run',
    'the error "no"',
  ]);
});
