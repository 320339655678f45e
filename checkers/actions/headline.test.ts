import { expect, test } from 'vitest';
import { plainMessage } from './headline.ts';

test.each([
  ['expected [], got [{"seat":4}]', 'found seat=4'],
  ['expected [], got [{"a":"x,y","b":[1,2]},{"a":"…', 'found a=x,y, b=(1, 2) and more'],
  ['expected [], got [{"name":"cut he…', 'found name=cut he…'],
  ['expected [], got [3,4]', 'found 3, 4'],
  ['expected {"n":1}, got {"n":[]}', 'expected (n=1), got (n=none)'],
  ['expected 1, got "1"', 'expected 1, got "1"'],
  ['1,000 seats for [secret-1]', '1,000 seats for [secret-1]'],
])('the headline for %s has no JSON', (message, headline) => {
  expect(plainMessage(message)).toBe(headline);
});
