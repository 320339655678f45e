/** More steps never turn a failure into a pass: faults of disks, which excuse some symptoms. */
import { describe, test } from 'vitest';
import { sweep } from '../promises/real.ts';
import {
  type BrokenStore,
  expectFailureAmongOtherSteps,
  storeSettings,
} from '../support/more-steps.ts';
import { hasNetworks } from '../support/networks.ts';
import { canServeDisks } from '../support/served-disk.ts';
import { scaled } from '../support/size.ts';

const otherSteps = [
  'disk-full:all',
  'fail-sync:journal',
  'fail-write:journal',
  'hold-sync:journal',
  'start+fail-read:journal',
  'slow-power-loss:all',
];

const stores: Readonly<Record<string, BrokenStore>> = {
  'logs a panic': { traits: { panicsAfterPause: true }, step: 'pause:all' },
  'cannot start again': { traits: { startsMax: 1 }, step: 'kill:all' },
  'takes a failed read for an empty log': {
    traits: { ignoresReadErrors: true },
    step: 'start+fail-read:journal',
  },
};

describe.runIf(hasNetworks && canServeDisks()).for(Object.entries(stores))(
  'a store that %s',
  ([, store]) => {
    const trials = { settings: { ...storeSettings, nodes: 1 }, run: sweep, otherSteps };
    test('fails among any faults of its disk', { timeout: 1_800_000 }, () =>
      expectFailureAmongOtherSteps(store, { ...trials, numRuns: scaled(3) }),
    );
  },
);
