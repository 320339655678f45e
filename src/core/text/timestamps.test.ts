import { expect, test } from 'vitest';
import { timestampOrigin, withRunTimes } from './timestamps.ts';

const originUs = timestampOrigin('wrong-snapshot', '2000-01-01T00:00:00.000Z');

test.each([
  ['at time 946684801225813.', 'at time 1.225813 s.'],
  ['[946684799999999,5]', '[-0.000001 s,5]'],
  ['time 946857600000001', 'time 2 days + 0.000001 s'],
  ['time 17, key k946684801225813', 'time 17, key k946684801225813'],
])('%s is shown as %s', (text, shown) => {
  expect(withRunTimes(text, originUs)).toBe(shown);
});

test('other findings, and histories without a date, keep their numbers', () => {
  expect(timestampOrigin('duplicate-id', '2000-01-01T00:00:00.000Z')).toBeUndefined();
  expect(timestampOrigin('wrong-snapshot', '')).toBeUndefined();
  expect(withRunTimes('946684801225813', undefined)).toBe('946684801225813');
});
