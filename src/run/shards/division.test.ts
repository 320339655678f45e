import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scaled } from '../../../test/support/size.ts';
import { divideWork } from './division.ts';

const shardCounts = fc.integer({ min: 1, max: 9 });
const runs = { numRuns: scaled(600) };

test('shards differ by at most the longest bundle, also if unlikely work never comes up', async () => {
  const lengths = fc.array(fc.integer({ min: 1, max: 60 }));
  await fc.assert(
    fc.property(fc.tuple(lengths, lengths), shardCounts, (lengthsByTier, shards) => {
      const tiers = lengthsByTier.map((all, tier) =>
        all.map((seconds, index) => ({ bundle: `${tier}.${index}`, seconds })),
      );
      const ownerOf = divideWork(tiers, shards);
      const loads = Array.from({ length: shards }, () => 0);
      for (const { bundle, seconds } of tiers[0]!) loads[ownerOf(bundle) - 1]! += seconds;
      const spread = Math.max(...loads) - Math.min(...loads);
      expect(spread).toBeLessThanOrEqual(Math.max(0, ...lengthsByTier[0]));
    }),
    runs,
  );
});
