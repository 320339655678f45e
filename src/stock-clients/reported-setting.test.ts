import { expect, test } from 'vitest';
import { checkReported } from './reported-setting.ts';

test.each([
  ['16384', '16384', 'applied'],
  ['16384', '1048576', 'ignored'],
  ['0', '0.000000', 'applied'],
  ['1MB', '1MB', 'applied'],
  ['1MB', '128MB', 'ignored'],
  ['1024kB', '1MB', 'unknown'],
  ['yes', 'ON', 'applied'],
  ['yes', 'no', 'ignored'],
  ['1', 'ON', 'unknown'],
  ['on', 'pglz', 'unknown'],
  ['swapdb', 'swapdb', 'applied'],
  ['hot_standby', 'replica', 'unknown'],
  ['1', undefined, 'unknown'],
])('%s, reported as %s, is %s', (value, reported, outcome) => {
  expect(checkReported('n1', { name: 'a', value }, reported).outcome).toBe(outcome);
});
