import { expect, test } from 'vitest';
import { omittedRow, passedStep, wholeSweep } from '../../../../test/support/synthetic-sweep.ts';
import type { ReportFault } from '../../model.ts';
import { type Bar, coverageOf, type CoverageSources, sharesText } from './coverage.ts';

const coverage = (report: Partial<CoverageSources>) =>
  coverageOf({ faults: [], findings: [], plan: [], ...report });
const lines = (bars: readonly Bar[]): string[] =>
  bars.map((bar) => `${bar.name}: ${sharesText(bar)}`);

test('counts the steps of a cluster, and says what share of its crash points was left', () => {
  const { totals, families, blindSpots } = coverage(wholeSweep);
  expect(lines(totals)).toEqual([
    'Steps: 103 passed, 1 not tested, 1 skipped',
    'Crash points: 50 tried, 10 equal, 940 left (94 %)',
    'Crash states: 250 tried, 750 left (75 %)',
  ]);
  expect(lines(families).slice(0, 2)).toEqual([
    'votes: 5 passed, 1 not tested',
    'skipped by you: 0 passed, 1 skipped',
  ]);
  expect(lines(families)).toContain('crash points: 11 passed');
  expect(blindSpots).toEqual(['bad disks']);
});

test.each([
  [1, 9999, '99 %'],
  [9999, 1, '1 %'],
  [0, 7, '100 %'],
])('with %i points tried and %i left, %s are left', (tried, left, share) => {
  const points = { tried, equal: 0, left };
  const sweepPoints = { ...wholeSweep.sweepPoints, points };
  expect(lines(coverage({ ...wholeSweep, sweepPoints }).totals)[1]).toContain(`(${share})`);
});

test('groups the steps of a service by their fault, and counts each step once', () => {
  const sweep = [
    passedStep('calm'),
    passedStep('kill:api'),
    passedStep('slow:api:db', { cluster: 1 }),
    passedStep('slow:api:db', { cluster: 2, outcome: 'violation' }),
    omittedRow('kill', 'skipped', { target: 'db', cause: 'skipped', steps: ['kill:db'] }),
    omittedRow('2 further steps', 'too deep', { cause: 'depth', steps: ['slow:a:b', 'pause:a'] }),
    omittedRow('pause', 'the same', { cause: 'equal', steps: ['pause:b'] }),
  ];
  const { families, blindSpots } = coverage({ sweep });
  expect(lines(families)).toEqual([
    'slow: 0 passed, 1 failed',
    'kill: 1 passed, 1 skipped',
    'beyond the depth: 0 passed, 2 skipped',
    'no fault: 1 passed',
  ]);
  expect(blindSpots).toEqual([]);
});

test('a sweep of selected steps says that the others were not tested', () => {
  const sweep = [passedStep('calm')];
  const plan = [{ name: 'options.sweep.only', value: 'calm' }];
  expect(coverage({ sweep, plan }).gaps).toEqual([expect.stringContaining('rest of the sweep')]);
  expect(coverage({ sweep }).gaps).toEqual([]);
});

test('a random fault that hit nothing does not count as tested', () => {
  const faults = [
    { family: 'kill', outcome: 'installed' },
    { family: 'partition', outcome: 'ineffective' },
  ] as ReportFault[];
  const { totals, gaps } = coverage({ faults });
  expect(lines(totals)).toEqual(['Faults: 1 took effect, 1 hit nothing']);
  expect(gaps).toEqual(['faults other than kill']);
  expect(coverage({})).toMatchObject({ totals: [], gaps: ['any fault: none took effect'] });
});

test('a subject of an exploration that has no result has not passed', () => {
  const results = ['violation', 'unknown', 'not finished', 'warning', 'passed'] as const;
  const subjects = results.map((result) => ({ id: result, tried: '', result }));
  const { totals } = coverage({ exploration: { tried: undefined, subjects, remarks: [] } });
  expect(lines(totals)).toEqual(['Requests and pairs: 2 passed, 1 failed, 2 not tested']);
});
