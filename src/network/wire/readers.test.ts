import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scaled } from '../../../test/support/size.ts';
import { type Exchange, ofMysql, ofPostgres, ofRedis, readAll } from './readers.fixture.ts';

describe.each([
  {
    protocol: 'postgresql' as const,
    exchanges: ofPostgres,
    lines: [
      'BEGIN; DELETE [] → BEGIN; DELETE 2',
      "SELECT * [7, 'a b'] → name='ann', password='[secret-1]'",
      'SELECT * [] → !40P01: deadlock detected',
      'SELECT * [] → !skipped after the error',
    ],
  },
  {
    protocol: 'mysql' as const,
    exchanges: ofMysql,
    lines: [
      'UPDATE t [] → 2 rows',
      'SELECT n [] → n=42',
      'SELECT ? [-2] → n=7',
      'COMMIT [] → !1213: Deadlock',
    ],
  },
  {
    protocol: 'redis' as const,
    exchanges: ofRedis,
    lines: [
      'AUTH [secret-1] [] → OK',
      'PING [] → PONG',
      "SET a:1 'b c' [] → !OOM full",
      'GET b [] → nil',
      'HSET u password [secret-1] [] → 1',
      "HGETALL u [] → ['password', '[secret-1]', 'n', 1]",
      'SUBSCRIBE c [] → [1]',
    ],
  },
])('the reader of $protocol', ({ protocol, exchanges, lines }) => {
  test.each([Infinity, 7, 1])('pairs statements and results in chunks of %d bytes', (size) => {
    expect(readAll(protocol, exchanges, size)).toEqual(lines);
  });

  test('ends on damaged bytes, and invents no flood of statements', () => {
    const change = fc.tuple(fc.nat(exchanges.length - 1), fc.nat(1), fc.nat(), fc.nat(255));
    const property = fc.property(fc.array(change, { maxLength: 4 }), (changes) => {
      const copy = exchanges.map(([a, b]): Exchange => [Buffer.from(a), Buffer.from(b)]);
      for (const [at, side, place, value] of changes) {
        const bytes = copy[at]![side]!;
        if (bytes.length > 0) bytes[place % bytes.length] = value;
      }
      let count = 0;
      try {
        count = readAll(protocol, copy).length;
      } catch (error) {
        // The recorder stops reading a connection at any error.
        if (!(error instanceof Error)) throw error;
      }
      expect(count).toBeLessThan(50);
    });
    fc.assert(property, { numRuns: scaled(4000) });
  });
});
