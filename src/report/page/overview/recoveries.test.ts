import { expect, test } from 'vitest';
import { passedStep } from '../../../../test/support/synthetic-sweep.ts';
import type { ReportCheck, ReportFault } from '../../model.ts';
import { recoveriesOf } from './recoveries.ts';

test('lists the slowest recovery of each step, and the steps without one', () => {
  const { recoverySeconds: _, ...unrecovered } = passedStep('pause:all', { outcome: 'violation' });
  const sweep = [
    passedStep('calm', { recoverySeconds: 50 }),
    passedStep('kill:one', { cluster: 1, recoverySeconds: 1 }),
    passedStep('kill:one', { cluster: 2, recoverySeconds: 3 }),
    passedStep('kill:all', { slowRecovery: { seconds: 30, nodes: [] } }),
    unrecovered,
    { ...unrecovered, id: 'pause:one', outcome: 'not-run' as const },
  ];
  expect(recoveriesOf({ sweep, phases: [], faults: [], checks: [] })).toEqual({
    measured: [
      { step: 'kill:all', seconds: 30 },
      { step: 'kill:one', seconds: 3 },
    ],
    unconfirmed: ['pause:all'],
  });
});

test('a run with random faults has a recovery only if the checker has confirmed it', () => {
  const measuredWith = (verdict: ReportCheck['verdict']) =>
    recoveriesOf({
      phases: [{ name: 'recover', startUs: 5e6, endUs: 7e6 }],
      faults: [{ outcome: 'installed' } as ReportFault],
      checks: [{ checker: 'availability', verdict } as ReportCheck],
    }).measured;
  expect(measuredWith('valid')).toEqual([{ step: undefined, seconds: 2 }]);
  expect(measuredWith('invalid')).toEqual([]);
});
