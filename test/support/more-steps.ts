/** The property that more steps never turn a failure into a pass. */
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import type { Traits } from '../../bench/verdicts/programs/liars/traits.ts';
import type { RunTestOptions } from '../../src/campaign/testing/test-run.ts';
import type { CellVerdict } from '../promises/cells.ts';

export interface BrokenStore {
  readonly traits: Traits;
  /** The step by which it fails. */
  readonly step: string;
}

export interface StepTrials {
  readonly settings: RunTestOptions;
  readonly run: (settings: RunTestOptions) => Promise<CellVerdict>;
  readonly otherSteps: readonly string[];
  readonly numRuns: number;
}

/** The store leads, catches up and keeps its data, unless a trait breaks that. */
export const storeSettings: RunTestOptions = {
  config: join(import.meta.dirname, '../fixtures/more-steps.config.ts'),
  nemesis: ['sweep'],
  recoveryBoundSeconds: 10,
};

export async function expectFailureAmongOtherSteps(
  { traits, step }: BrokenStore,
  { settings, run, otherSteps, numRuns }: StepTrials,
): Promise<void> {
  const sweep = (steps: readonly string[], seed: number): Promise<CellVerdict> =>
    run({
      ...settings,
      seed,
      option: { ...settings.option, traits: JSON.stringify(traits), 'sweep.only': steps.join() },
    });
  const others = fc.shuffledSubarray(
    otherSteps.filter((each) => each !== step),
    { minLength: 1, maxLength: 4 },
  );
  const property = fc.asyncProperty(
    others,
    fc.nat(4),
    fc.integer({ min: 1, max: 1000 }),
    async (steps, position, seed) => {
      const all = steps.toSpliced(position % (steps.length + 1), 0, step);
      const { verdict, summary } = await sweep(all, seed);
      expect({ steps: all.join(), verdict, summary }).toMatchObject({ verdict: 'invalid' });
    },
  );

  expect(await sweep([step], 1)).toMatchObject({ verdict: 'invalid' });
  // Each store gets its own steps. Shrinking would take many sweeps, and the case is small.
  const seed = fc.hash(`${fc.readConfigureGlobal().seed} ${JSON.stringify(traits)}`);
  await fc.assert(property, { numRuns, seed, endOnFailure: true });
}
