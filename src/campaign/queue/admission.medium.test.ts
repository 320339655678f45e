import { expect, test } from 'vitest';
import { campaignOf } from '../../../test/support/campaign.ts';
import type { CampaignCell } from '../campaign.ts';
import { configSchema } from '../../config/schema.ts';
import { settingsFromConfig } from '../../config/settings.ts';
import { builtIn } from '../../run/plan/definitions.ts';
import { makePlan } from '../../run/plan/plan.ts';
import { admit } from './admission.ts';
import { buildOfDsp } from './build.ts';

const plan = makePlan(settingsFromConfig(configSchema.parse({ seed: '1' })), builtIn);
const withCell = (changes: Partial<CampaignCell>) => ({
  campaign: { ...campaignOf({}), cells: [{ name: 'cell', plan, ...changes }] },
});
const offer = { build: buildOfDsp(), files: {}, lostSeconds: 30, ...withCell({}) };
const admitted = (changes: object) =>
  admit(JSON.stringify({ ...offer, ...changes }), (each) =>
    Promise.resolve({ ...each, images: { base: 'own' } }),
  );

test('a worker with the same code runs the plans as it trusts them', async () => {
  expect((await admitted({})).campaign.cells[0]!.plan).toEqual({
    ...plan,
    images: { base: 'own' },
  });
});

test.each([
  [/^it has dsp \S+ \(checkout \w+\), the campaign has 9\.0\.0$/, { build: '9.0.0', campaign: 7 }],
  [/does not have the campaign's dsp.config.ts/, { files: { 'dsp.config.ts': '1' } }],
  [/its image for base differs/, withCell({ plan: { ...plan, runtime: 'docker' } })],
  [/other is not known/, withCell({ plan: { ...plan, runtime: 'other' } })],
  [/\.\. is not known/, withCell({ variation: { nemeses: [['..']] } })],
  [/at most 100/, withCell({ variation: { nodes: [101] } })],
  [/does not vary the option/, withCell({ variation: { options: { other: ['1'] } } })],
])('a worker is refused with %s', async (why, changes) => {
  await expect(admitted(changes)).rejects.toThrow(why);
});
