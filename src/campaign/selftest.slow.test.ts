/** The wording of planted bugs' verdicts, from the seeds that the selftest has recorded. */
import { expect, test } from 'vitest';
import { sampled } from '../../test/support/size.ts';
import { configSchema } from '../config/schema.ts';
import { settingsFromConfig } from '../config/settings.ts';
import { headlineLines } from '../core/findings/headline-lines.ts';
import { builtIn } from '../run/plan/definitions.ts';
import { judgeSimulated, simulate } from '../run/simulate.ts';
import { withRecordedSeeds } from './recorded-seeds.ts';
import { plansOfHunt, selftestOf } from './selftest.ts';

const settings = settingsFromConfig(configSchema.parse({ runtime: 'sim', seed: '1' }));
const selftest = selftestOf(settings, { seeds: 1, rightSeeds: 0, isFree: () => true }, builtIn);
const { hunts } = withRecordedSeeds(selftest, 'test/selftest-seeds.txt');

// All of them take several minutes.
test.each([...sampled(hunts.filter(({ recordedSeed }) => recordedSeed !== undefined))])(
  '$bug.id has a short, whole headline without JSON, and a story of short lines',
  async (hunt) => {
    const [plan] = plansOfHunt(hunt);
    const verdict = await judgeSimulated(plan!, await simulate(plan!, builtIn));
    const [headline, ...rest] = headlineLines(verdict.summary, verdict);
    expect(headline).toMatch(/^.{16,140}$/);
    expect(headline).not.toMatch(/[[{]["[{]|\. [A-Z]|…$/);
    const lines = [...rest, ...verdict.findings.flatMap(({ story = [] }) => story)];
    expect(lines.filter(({ length }) => length > 160)).toEqual([]);
  },
);
