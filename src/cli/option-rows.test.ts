import { expect, test } from 'vitest';
import { optionRows } from './option-rows.ts';

test('an option is listed once, unless its description differs between the entries', () => {
  const rows = optionRows([
    { name: 'log', options: { sync: 'whether to sync', size: 'bytes (default 8)' } },
    { name: 'store', options: { sync: 'whether to sync', size: 'bytes (default 8)' } },
    { name: 'gossip', options: { size: 'bytes (default 1)' } },
  ]);
  expect(rows).toEqual([
    ['sync', 'whether to sync'],
    ['size', 'log, store: bytes (default 8)'],
    ['size', 'gossip: bytes (default 1)'],
  ]);
});
