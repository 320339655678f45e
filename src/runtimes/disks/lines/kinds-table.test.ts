import { expect, test } from 'vitest';
import { redactionScope, redactor } from '../../../redaction/current.ts';
import { kindsTable, redactedExample } from './kinds-table.ts';
import { LineReader } from './line-reader.ts';

test('the table sums up and ranks the kinds, and has no secret', () => {
  using _ = redactionScope();
  redactor().addSecret('correct-horse-battery');
  const log = [
    'connected to redis://:hunter2hunter2@cache',
    'unlocking with correct-horse-battery',
    'saved snapshot 1',
    'saved snapshot "of a value with',
    'several lines"',
  ];
  const listed = new LineReader()
    .read(Buffer.from(`${log.join('\n')}\n`))
    .flatMap((line) => redactedExample({ ...line, count: 2, startCount: 1 }) ?? []);
  expect(
    kindsTable(listed)
      .replaceAll(/secret-\d+/g, 'secret')
      .split('\n'),
  ).toEqual([
    'saved-snapshot  (4 while running, 2 in starts)',
    '    saved snapshot 1',
    'connected  (2 while running, 1 in starts)',
    '    connected to redis://:[secret]@cache',
    '',
  ]);
});
