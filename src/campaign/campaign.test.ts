import { fc, test as property } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { campaignOf } from '../../test/support/campaign.ts';
import {
  plannedRuns,
  plannedRun,
  runNumberOf,
  runNumbers,
  runsPlanned,
  type CampaignSpec,
} from './campaign.ts';
import { openRunSet } from './run-set.ts';

const keysOf = (campaign: CampaignSpec): string[] =>
  Array.from(plannedRuns(campaign), ({ cell, plan }) => `${plan.seed} ${cell.name}`);

const sizes = { cells: fc.integer({ min: 1, max: 7 }), seeds: fc.integer({ min: 1, max: 40 }) };

describe('the runs of a campaign', () => {
  test('are every cell under the first seed, then under the second', () => {
    expect(keysOf(campaignOf({ cells: 2, seeds: 2, first: '9' }))).toEqual([
      '9 cell-1',
      '9 cell-2',
      '10 cell-1',
      '10 cell-2',
    ]);
  });

  test('differ from their cell’s plan only in the seed', () => {
    const campaign = campaignOf({ cells: 1, seeds: 3, first: 'night' });
    const [first, second] = plannedRuns(campaign);
    expect(first!.plan).toEqual(campaign.cells[0]!.plan);
    expect(second!.plan).toEqual({ ...campaign.cells[0]!.plan, seed: 'night-2' });
  });

  property.prop([sizes.cells, sizes.seeds])('are all different', (cells, seeds) => {
    const keys = keysOf(campaignOf({ cells, seeds }));
    expect(new Set(keys).size).toBe(cells * seeds);
  });
});

describe('shards', () => {
  property.prop([sizes.cells, sizes.seeds, fc.integer({ min: 1, max: 9 })])(
    'make every run once, all together',
    (cells, seeds, of) => {
      const whole = campaignOf({ cells, seeds });
      const shards = Array.from({ length: of }, (_, at) =>
        keysOf({ ...whole, shard: { index: at + 1, of } }),
      );
      expect(shards.flat().toSorted()).toEqual(keysOf(whole).toSorted());
    },
  );

  property.prop([sizes.cells, sizes.seeds, fc.integer({ min: 1, max: 9 })])(
    'are even: no cell has two runs more in one than in another',
    (cells, seeds, of) => {
      const whole = campaignOf({ cells, seeds });
      const planned = Array.from({ length: of }, (_, at) =>
        runsPlanned({ ...whole, shard: { index: at + 1, of } }),
      );
      for (const { name } of whole.cells) {
        const runs = planned.map((each) => each.get(name)!);
        expect(Math.max(...runs) - Math.min(...runs)).toBeLessThanOrEqual(1);
      }
    },
  );

  property.prop([sizes.cells, sizes.seeds, fc.integer({ min: 1, max: 9 })])(
    'are counted as they are made',
    (cells, seeds, of) => {
      const campaign = { ...campaignOf({ cells, seeds }), shard: { index: of, of } };
      const runs = [...plannedRuns(campaign)];
      for (const [name, planned] of runsPlanned(campaign))
        expect(runs.filter(({ cell }) => cell.name === name)).toHaveLength(planned);
    },
  );
});

property.prop([sizes.cells, sizes.seeds, fc.iterator(fc.boolean(), { minLength: Infinity })])(
  'a campaign that is gone on with makes what has no row, and each run once in all',
  (cells, seeds, coins) => {
    const campaign = campaignOf({ cells, seeds });
    const all = [...runNumbers(campaign)];
    const made = openRunSet(campaign);
    const before = all.filter((run) => coins.next().value && made.add(run));
    expect([...before, ...made.missing()].toSorted((a, b) => a - b)).toEqual(all);
  },
);

test.each(['0', '007', 'night', 'night-2', '1e3', '-1', '999999999999999', '1234567890123456'])(
  'cell and seed lead back to the number of their run, from seed %s on',
  (first) => {
    const campaign = campaignOf({ cells: 3, seeds: 12, first });
    for (const run of runNumbers(campaign)) {
      const { cell, plan } = plannedRun(campaign, run);
      expect(runNumberOf(campaign, { cell: cell.name, seed: plan.seed })).toBe(run);
    }
  },
);

test.each(['0', '2', '5', '03', '1.5', '1-3', ''])(
  'seed %j is not of shard 1/2 of 1 to 4',
  (seed) => {
    const campaign = { ...campaignOf({ seeds: 4 }), shard: { index: 1, of: 2 } };
    expect(runNumberOf(campaign, { cell: 'cell-1', seed })).toBeUndefined();
  },
);
