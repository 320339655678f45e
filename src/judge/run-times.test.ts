import { expect, test } from 'vitest';
import { signatureOf } from '../core/findings/finding-title.ts';
import { type Finding, invalid } from '../core/findings/verdict.ts';
import { inRunTime } from './run-times.ts';

const summary = 'n1 gave an event time 946684801225813, after it had given 946684801229632';

function reworded(type: string) {
  const finding: Finding = { type, kind: 'safety', summary, entries: [] };
  const check = { checker: type, verdict: invalid('safety'), summary, findings: [finding] };
  return { finding, result: inRunTime(check, '2000-01-01T00:00:00.000Z') };
}

test('timestamps become run times with their difference, and the fingerprint stays', () => {
  const { finding, result } = reworded('times-follow-causes');
  expect(result.summary).toBe(
    'n1 gave an event time 1.225813 s, after it had given 1.229632 s (3.8 ms apart)',
  );
  expect(signatureOf(result.findings[0]!)).toBe(signatureOf(finding));
});

test('a line of a log stays as it was printed', () => {
  expect(reworded('log-pattern').result.summary).toBe(summary);
});
