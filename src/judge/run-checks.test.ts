import { describe, expect, test } from 'vitest';
import { type Checker, defaultBudget } from '../core/seams/checker.ts';
import { traceOf } from '../core/model/trace.ts';
import { type CheckResult, invalid } from '../core/findings/verdict.ts';
import { runChecks } from './run-checks.ts';

const header = { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' } as const;
const input = { history: { header, entries: [], torn: false }, trace: traceOf([]), nodes: [] };

const stale: CheckResult = {
  checker: 'greedy',
  verdict: invalid('safety'),
  summary: 'a stale read',
  findings: [{ type: 'stale', kind: 'safety', summary: 'a stale read', entries: [3] }],
};

/** Exceeds the memory limit, optionally after finding a violation. */
const greedy = (found?: CheckResult): Checker => ({
  name: 'greedy',
  description: 'nothing',
  check(_, __, tell) {
    if (found !== undefined) tell?.(found);
    throw new RangeError('Array buffer allocation failed');
  },
});

async function resultOf(checker: Checker): Promise<CheckResult> {
  const results: CheckResult[] = [];
  await runChecks([checker], input, defaultBudget, ({ result }) => void results.push(result));
  return results[0]!;
}

describe('a checker whose allocation fails', () => {
  test('is unknown', async () => {
    expect(await resultOf(greedy())).toMatchObject({
      verdict: { verdict: 'unknown', reason: 'budget' },
      findings: [],
    });
  });

  test('keeps the violation that it had found', async () => {
    expect(await resultOf(greedy(stale))).toEqual({
      ...stale,
      findings: [...stale.findings, expect.objectContaining({ kind: 'note', title: 'budget' })],
      summary: 'a stale read; the check was not finished: it ran out of memory',
    });
  });
});
