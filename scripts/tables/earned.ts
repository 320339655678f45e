/** Which workloads may earn each value of each promise. */
import { rows } from '../../test/promises/matrix.ts';
import { workloads } from '../../workloads/registry.ts';
import { code, codes, type Row } from './cells.ts';

const all = Object.keys(workloads);

function describe(earning: readonly string[]): string {
  const others = all.filter((name) => !earning.includes(name));
  if (others.length === 0) return 'all';
  return others.length < earning.length ? `all but ${codes(others)}` : codes(earning);
}

export const earnedTable = (): readonly Row[] => [
  ['promise', 'workloads that may earn it'],
  ...Array.from(
    Map.groupBy(rows, (row) => describe(row.workloads)),
    ([earning, same]) => [same.map(({ text }) => code(text)).join(', '), earning],
  ),
];
