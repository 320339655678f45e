import { expect, test } from 'vitest';
import { besideImages } from './beside-images.ts';
import { pointBudgets } from './budgets.ts';
import { candidatesOf } from './candidates.ts';
import { pointFault } from './point-fault.ts';
import { pointNameOf } from './point-names.ts';

const call = { call: 'unlink', files: '*.snap' } as const;
const seldomCrash = pointFault({
  way: 'crash',
  point: { ...call, moment: 'after' },
  waitSeconds: 25,
});

/** The crashes in the recovery from `seldomCrash` that a default sweep may choose. */
function liveCrashes(isReplicated: boolean, imaged: readonly string[]): string[] {
  const origin = { occasion: 'start', source: seldomCrash } as const;
  return besideImages(candidatesOf([{ call, origin }], isReplicated), new Set(imaged))
    .filter(({ step, worth }) => step.way === 'crash' && worth >= pointBudgets.reduced.worthMin)
    .map(({ step }) => pointNameOf(step).id);
}

const inRecovery = 'after-unlink:*.snap+start+after-unlink:*.snap';

test('a cluster with images leaves a recovery that takes long to reach to a deeper sweep', () => {
  expect(liveCrashes(true, ['before-sync:log'])).toEqual([]);
});

test('a single node, and a cluster without images, crash live in that recovery', () => {
  expect(liveCrashes(false, ['before-sync:log'])).toContain(inRecovery);
  expect(liveCrashes(true, [])).toContain(inRecovery);
});

test('a crash that has an image is not repeated live', () => {
  expect(liveCrashes(false, [inRecovery])).not.toContain(inRecovery);
});
