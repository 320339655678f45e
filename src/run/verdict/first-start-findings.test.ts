import { expect, test } from 'vitest';
import { type Entry, phaseProcess } from '../../core/history/entry.ts';
import { firstStartFindings } from './first-start-findings.ts';
import { type CrashMark, firstStartCrashed } from '../sweeps/first-start-marks.ts';

const proven: CrashMark = {
  id: 'first-start+after-rename:identity.new',
  node: 'n1',
  state: 'data-lost',
  outcome: 'exits',
  seconds: 2,
  exits: 3,
  hasScript: false,
  worksIfEmptied: true,
};

const findingsOf = (...values: unknown[]) =>
  firstStartFindings(
    values.map((value, index): Entry => ({
      index,
      timeNs: 0,
      process: phaseProcess,
      type: 'info',
      f: firstStartCrashed,
      value,
    })),
  );

test('a step reports its violation, and not the warning of an earlier state', () => {
  expect(findingsOf({ ...proven, state: 'torn' }, proven)).toMatchObject([
    { kind: 'liveness', summary: expect.stringMatching(/rename of identity.new.*data-lost/) },
  ]);
});

test.each<Partial<CrashMark>>([
  { hasScript: true },
  { worksIfEmptied: false },
  { state: 'zeros' },
  { outcome: 'stalls' },
])('a failure with %j is only a warning', (caveat) => {
  expect(findingsOf({ ...proven, ...caveat })).toMatchObject([{ kind: 'note', warning: true }]);
});

test('a node that works after some exits, a missed point and a damaged mark are no findings', () => {
  const works = { ...proven, outcome: 'works' };
  expect(findingsOf(works, { ...proven, outcome: 'not-reached' }, null)).toEqual([]);
});
