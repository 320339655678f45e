import { expect, test } from 'vitest';
import { changedColumns } from './changed-columns.ts';

const row = (tag: string) => ({ id: 1, tags: [tag] });

test.each([
  [{ after: row('a') }, ['id', 'tags']],
  [{ before: row('a'), after: row('b') }, ['tags']],
  [{ before: row('a'), after: row('a') }, []],
  [{ before: row('a') }, []],
])('%j changes the columns %j', (versions, columns) => {
  expect(changedColumns({ table: 'posts', ...versions })).toEqual(columns);
});
