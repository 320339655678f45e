import { expect, test } from 'vitest';
import { clustersWithin } from './default-jobs.ts';

test.for([
  { cores: 2, gibibytes: 16, nodes: 3, clusters: 4 },
  { cores: 2, gibibytes: 16, nodes: 5, clusters: 3 },
  { cores: 8, gibibytes: 7, nodes: 3, clusters: 2 },
  { cores: 8, gibibytes: 2, nodes: 3, clusters: 1 },
])(
  '$cores cores and $gibibytes GiB carry at most $clusters clusters of $nodes nodes',
  ({ cores, gibibytes, nodes, clusters }) => {
    expect(clustersWithin({ cores, freeBytes: gibibytes * 2 ** 30 }, nodes)).toBe(clusters);
  },
);
