import { expect, test } from 'vitest';
import { reportCheck } from './parts.ts';

test.each([
  ['leases-last-their-time', '0 leases were revoked, none before its time', true],
  ['leases-last-their-time', '10 leases were revoked, none before its time', false],
  ['my-check', '0 violations', false],
])('%s with "%s" has judged nothing: %s', (checker, summary, judgedNothing) => {
  const check = reportCheck({ checker, summary, verdict: { verdict: 'valid' }, findings: [] });
  expect(check).toMatchObject({ judgedNothing });
});

test.each([0, 3])(
  'a check that counts %d cases is believed, whatever its summary says',
  (judged) => {
    const check = { checker: 'log-patterns', summary: '0 of 7', findings: [], judged };
    expect(reportCheck({ ...check, verdict: { verdict: 'valid' } }).judgedNothing).toBe(
      judged === 0,
    );
  },
);
