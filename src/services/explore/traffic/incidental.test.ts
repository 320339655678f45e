import { expect, test } from 'vitest';
import type { RowChange } from '../../../core/model/explore.ts';
import { IncidentalChanges } from './incidental.ts';

const schema = { tables: {}, ignore: [] };
const visit = { table: 'users', before: { visits: 1 }, after: { visits: 2 } };
const newTask = { table: 'tasks', after: { id: 1 } };

/** Each list has the changes of one reading endpoint. */
function namesAfter(changes: readonly RowChange[][]): string[] {
  const incidental = new IncidentalChanges([]);
  for (const [index, rows] of changes.entries())
    incidental.learnFromRead(`GET /${index}`, rows, schema);
  return incidental.names;
}

const times = (count: number, rows: RowChange[]): RowChange[][] =>
  Array.from({ length: count }, () => rows);

test('what most reads change is incidental', () => {
  expect(namesAfter([...times(6, [visit]), ...times(4, [])])).toEqual(['users.visits']);
});

test('a few links that write do not hide their table from all comparisons', () => {
  expect(namesAfter([...times(4, [newTask]), ...times(6, [])])).toEqual([]);
  expect(namesAfter(times(2, [visit]))).toEqual([]);
});
