import fc from 'fast-check';
import { expect, test } from 'vitest';
import { scaled } from '../../../test/support/size.ts';
import { divideWork } from './division.ts';
import { serviceShareOf } from '../../services/sweep/service-share.ts';

const shardCounts = fc.integer({ min: 1, max: 9 });
const runs = { numRuns: scaled(600) };

test('shards differ by at most the longest bundle, also if unlikely work never comes up', () => {
  const lengths = fc.array(fc.integer({ min: 1, max: 60 }));
  fc.assert(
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

test("a service's step has one owner, whichever other steps each shard has planned", () => {
  const all = ['api', 'db', 'api → db', 'db → api'].flatMap((target) =>
    ['a', 'b', 'c'].map((fault, seconds) => ({
      step: { id: `${fault}:${target}`, fault, target },
      seconds,
    })),
  );
  const views = fc.array(fc.subarray(all), { minLength: 1, maxLength: 9 });
  fc.assert(
    fc.property(fc.constantFrom(...all), views, fc.subarray(all), (common, seen, foreseen) => {
      const owners = seen.filter((others, index) => {
        const shard = { index: index + 1, of: seen.length };
        return serviceShareOf(shard, [...others, common], foreseen).own.includes(common.step.id);
      });
      expect(owners).toHaveLength(1);
    }),
    runs,
  );
});
