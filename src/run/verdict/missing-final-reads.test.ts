import { expect, test } from 'vitest';
import { type CheckResult, valid } from '../../core/findings/verdict.ts';
import { type Entry, phaseProcess } from '../../core/history/entry.ts';
import { withoutFinalReads } from './missing-final-reads.ts';

function logCheckAfter(phases: readonly string[], recordsPolled: number): CheckResult {
  const figures = { recordsAcknowledged: 500, recordsPolled };
  const check = { checker: 'log', verdict: valid, summary: '', findings: [], figures };
  const marks = phases.map((f, index): Entry => ({
    index,
    timeNs: 0,
    process: phaseProcess,
    type: 'info',
    f,
    value: null,
  }));
  return withoutFinalReads([check], marks)[0]!;
}

test('a log with unread records is unknown if the final reads could not run', () => {
  expect(logCheckAfter(['load', 'settle'], 88)).toMatchObject({
    verdict: { verdict: 'unknown' },
    summary: expect.stringMatching(/^412 of 500 acknowledged records were never read/) as string,
  });
});

test.each([
  ['after its final reads', ['load', 'settle', 'final-reads'], 88],
  ['if every record was read', ['load', 'settle'], 500],
  ['in a shrunk run that ends after healing', ['load', 'heal'], 88],
])('a log stays valid %s', (_, phases, polled) => {
  expect(logCheckAfter(phases, polled).verdict).toEqual(valid);
});
