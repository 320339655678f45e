import { expect, test } from 'vitest';
import { jobsWithin } from './default-jobs.ts';

test.for([
  { idleCores: 1.9, gibibytes: 16, nodes: 3, jobs: 2 },
  { idleCores: 1.2, gibibytes: 16, nodes: 3, jobs: 1 },
  { idleCores: 0, gibibytes: 16, nodes: 3, jobs: 1 },
  { idleCores: 2, gibibytes: 16, nodes: 5, jobs: 1 },
  { idleCores: 8, gibibytes: 7, nodes: 3, jobs: 2 },
  { idleCores: 64, gibibytes: 256, nodes: 3, jobs: 4 },
])(
  '$idleCores idle cores and $gibibytes GiB carry $jobs clusters of $nodes nodes',
  ({ idleCores, gibibytes, nodes, jobs }) => {
    expect(jobsWithin({ idleCores, freeBytes: gibibytes * 2 ** 30 }, nodes)).toBe(jobs);
  },
);
