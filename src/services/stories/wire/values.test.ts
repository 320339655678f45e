import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { sql } from '../action-story.fixture.ts';
import { valuesOf } from './values.ts';

test.each([
  ['postgresql', 'UPDATE t SET n = $2 WHERE "t"."Id" = $1::int AND n > 0 LIMIT 1', 'id,7'],
  [
    'postgresql',
    'INSERT INTO t (a, b, c) VALUES (now(), $1, DEFAULT), (1, NULL, $2)',
    "b,7 a,1 c,it's",
  ],
  ['postgresql', `DELETE FROM t WHERE a = ANY('{"1",2}')`, 'a,1 a,2'],
  ['mysql', 'SELECT 1 FROM t WHERE `a` IN (?, ?) /* b = 3 */', "a,7 a,it's"],
] as const)('finds the values that identify the rows in %s: %s', (protocol, text, rows) => {
  const parameters = ['7', "'it''s'"];
  expect(valuesOf(sql(1, 0, text, { protocol, parameters })).rows.join(' ')).toBe(rows);
});

test('any sequence of tokens yields only pairs of strings', async () => {
  const token = fc.constantFrom(...`INSERT VALUES WHERE IN ( ) , = a 1 $0 $9 ' " /*`.split(' '));
  await fc.assert(
    fc.property(fc.array(token, { size: 'medium' }), (tokens) => {
      const { sent, rows, returned } = valuesOf(
        sql(1, 0, tokens.join(' '), { result: tokens.join('') }),
      );
      expect([sent, rows, returned].flat(2).filter((each) => typeof each !== 'string')).toEqual([]);
    }),
  );
});
