import { describe, expect, test } from 'vitest';
import { judgedRun } from '../../../test/support/judged-run.ts';
import {
  type CheckResult,
  type Finding,
  invalid,
  unknown,
  valid,
} from '../../core/findings/verdict.ts';
import { headlineOf, type Judged } from './headline.ts';

const { verdict: file } = judgedRun();
const check = (more: Partial<CheckResult>): CheckResult => ({
  checker: 'set',
  verdict: valid,
  summary: '',
  findings: [],
  ...more,
});
const faults = (faultsInstalled: number, faultsSkipped = 0) => ({
  ...file.counts,
  operations: 3189,
  ok: 3100,
  faultsInstalled,
  faultsSkipped,
});
const headline = (more: Partial<Judged>): string =>
  headlineOf({
    plan: { nemeses: ['partition'] },
    verdict: valid,
    deciding: [],
    findings: [],
    counts: faults(6),
    keys: 31,
    ...more,
  });

describe('the headline of a valid run', () => {
  test('says how much was tried, and whether faults took effect', () => {
    expect(headline({})).toBe(
      '3,100 of 3,189 operations succeeded on 31 keys, 6 partitions, all took effect',
    );
    expect(headline({ keys: 0, counts: faults(5, 1), plan: { nemeses: ['kill', 'clock'] } })).toBe(
      '3,100 of 3,189 operations succeeded, 6 faults, 5 of them took effect',
    );
    expect(headline({ keys: 1, counts: faults(0), plan: { nemeses: [] } })).toBe(
      '3,100 of 3,189 operations succeeded on 1 key, no faults',
    );
  });

  test('counts only faults that hit something, and names nemeses without any', () => {
    const details = { nemesis: 'partition' };
    const note: Finding = { type: 'no-effect', kind: 'note', summary: '', entries: [], details };
    const counts = { ...faults(6), faultsWithoutEffect: 4 };
    expect(
      headline({ plan: { nemeses: ['kill', 'partition'] }, counts, findings: [note] }),
    ).toMatch(/, 6 faults, 2 of them took effect, none from partition$/);
  });

  test("says that a counter's bounds were too wide", () => {
    const note: Finding = { type: 'wide-bounds', kind: 'note', summary: '', entries: [] };
    expect(headline({ findings: [note] })).toMatch(/, the counter's bounds were too wide to show/);
  });

  test('begins with how little of the load ran', () => {
    expect(headline({ shortfall: 'only 9 ran' })).toMatch(/^only 9 ran; 3,100 of /);
  });

  test('says that no leader was replaced', () => {
    const note: Finding = { type: 'no-failover', kind: 'note', summary: 'n1 led on', entries: [] };
    expect(headline({ findings: [note] })).toMatch(/, no leader was replaced$/);
  });
});

describe('the headline of any other run', () => {
  const lost: Finding = { type: 'lost-element', kind: 'safety', summary: '17 is', entries: [] };

  test('is what the check says that found the gravest violation', () => {
    const summary = '199 of 1,033 acknowledged elements are lost, for example 17 is';
    const deciding = [check({}), check({ verdict: invalid('safety'), summary, findings: [lost] })];
    expect(headline({ verdict: invalid('safety'), deciding, findings: [lost] })).toBe(summary);
  });

  test('is why nothing could be said, and not what was found good', () => {
    const deciding = [
      check({ summary: 'all is well' }),
      check({ summary: 'no read succeeded', verdict: unknown('vacuous') }),
    ];
    expect(headline({ verdict: unknown('vacuous'), deciding })).toBe('no read succeeded');
  });
});
