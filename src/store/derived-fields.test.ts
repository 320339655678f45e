import { expect, test } from 'vitest';
import { missingAppendOf } from '../core/findings/isolation.ts';
import { type CheckResult, type Finding, valid } from '../core/findings/verdict.ts';
import { withDerivedFields } from './derived-fields.ts';

test.each<[string, string, Partial<CheckResult>]>([
  ['leases-last-their-time', '0 leases were revoked, none before its time', { judged: 0 }],
  ['leases-last-their-time', '10 leases were revoked, none before its time', {}],
  ['my-check', '0 violations', {}],
  ['actions', 'most actions fail without a fault: 30 of 40', { mostActionsFail: true }],
  ['actions', 'no pay succeeded', {}],
])('an old check %s with "%s" gets %j', (checker, summary, added) => {
  const check = { checker, summary, verdict: valid, findings: [] };
  expect(withDerivedFields({ checks: [check], findings: [] }).checks).toEqual([
    { ...check, ...added },
  ]);
});

test.each([
  [
    'lost append: T14 read key "a" without 6, which T9 had appended 6.3 s before',
    { anomaly: 'lost', reader: 14, writer: 9 },
  ],
  ['read skew: T14 and T9', undefined],
])('an old finding "%s" has the missing append %j', (summary, expected) => {
  const finding: Finding = { type: 'G-single-item', kind: 'safety', summary, entries: [] };
  const { findings } = withDerivedFields({ checks: [], findings: [finding] });
  expect(missingAppendOf(findings[0]!)).toEqual(expected);
});
