import { expect, test } from 'vitest';
import { clientsHost, linkName, majorityOf } from './ids.ts';
import { topologyOf } from './topology.ts';

test('a cluster has a link for each ordered pair of nodes and one from the clients to each', () => {
  const links = topologyOf({ nodes: 5 }).links;
  expect(links).toHaveLength(5 * 4 + 5);
  expect(new Set(links.map(linkName)).size).toBe(25);
  expect(links.filter(({ from }) => from === clientsHost)).toHaveLength(5);
});

test('a majority is more than half, for even counts too', () => {
  expect([1, 2, 3, 4, 5, 6].map(majorityOf)).toEqual([1, 2, 2, 3, 3, 4]);
});
