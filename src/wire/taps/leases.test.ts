import { expect, test } from 'vitest';
import { LeaseTracker } from './leases.ts';
import { link } from './tap.fixture.ts';

const token = '0123456789abcdef0123';
const other = 'fedcba9876543210fedc';

/** Each exchange is `COMMAND → result`. */
function usesAfter(exchanges: readonly string[]) {
  const leases = new LeaseTracker();
  const connection = { link };
  for (const [text, result] of exchanges.map((each) => each.split(' → ')))
    leases.replied(connection, { protocol: 'redis', text: text! }, result!);
  return leases.usesOf(link);
}

test.each([
  [['SET a t PX 500 NX → OK'], 500, false],
  [['SET a t nx ex 5 → OK', 'DEL a → 1', 'SET a u nx ex 5 → OK'], 5000, true],
  [['SET a t NX GET EX 5 → nil'], 5000, false],
  [['SETNX a t → 0', 'SETNX a t → 1', 'EXPIRE a 3 → 1'], 3000, true],
  [['MULTI → OK', 'SETNX a t → QUEUED', 'PEXPIRE a 70 → QUEUED', 'EXEC → [1, 1]'], 70, false],
  [
    [
      `EVALSHA f 1 a ${token} 900 → 1`,
      `EVALSHA e 1 a ${token} → 1`,
      `EVALSHA f 1 a ${other} 900 → 1`,
    ],
    900,
    true,
  ],
])('%j shows a lease', (exchanges, ms, isShared) => {
  expect(usesAfter(exchanges)).toEqual([{ ms, isShared }]);
});

test.each([
  [['SET a t EX 5 → OK', 'SET a t EX 5 → OK']],
  [['SET a t NX → OK']],
  [['SET a t NX EX 5 → nil']],
  [['INCR a → 1', 'EXPIRE a 3 → 1']],
  [['SETNX a t → 0', 'EXPIRE a 3 → 1']],
  // Like a rate limiter's script, which nothing frees.
  [[`EVALSHA f 1 a ${token} 900 → 1`, `EVALSHA f 1 a ${other} 900 → 1`]],
])('%j shows none', (exchanges) => expect(usesAfter(exchanges)).toEqual([]));
