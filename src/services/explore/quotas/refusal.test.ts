import { expect, test } from 'vitest';
import type { Row } from '../../../core/model/explore.ts';
import { isStopped } from './refusal.ts';

const schema = {
  tables: { votes: { key: ['id'], times: ['at'], generated: ['id'], references: {} } },
  ignore: [],
};
const first = { id: 1, weight: 1, at: '2026-01-01T00:00:00Z' };
const votes = (rows: readonly Row[]) => rows.map((after) => ({ table: 'votes', after }));

test.each([
  ['changes nothing', true, [first]],
  ['only moves a timestamp', true, [{ ...first, at: '2026-01-01T00:00:01Z' }]],
  ['adds an equal row', false, [first, { ...first, id: 2 }]],
  ['replaces the oldest row', false, [{ ...first, id: 2 }]],
  ['raises a counter in the first row', false, [{ ...first, weight: 2 }]],
])('a redirect that %s counts as stopped: %s', (_, expected, rows) => {
  const reply = { outcome: 'accepted', status: '302' } as const;
  expect(isStopped(votes([first]), { reply, rows: votes(rows) }, schema)).toBe(expected);
});
