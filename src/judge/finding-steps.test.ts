import { expect, test } from 'vitest';
import type { RecordedEntry } from '../../checkers/check-history.ts';
import { inputOf } from '../../checkers/input.fixture.ts';
import { mark } from '../../checkers/lost-writes/runs.fixture.ts';
import { makeChecker } from '../../checkers/registry.ts';
import { defaultBudget } from '../core/seams/checker.ts';
import { withSteps } from './finding-steps.ts';
import { invalid } from '../core/findings/verdict.ts';

const stepThatGenerates7 = (id: string): RecordedEntry[] => [
  ...mark('sweep-step', { id }),
  { process: 0, type: 'invoke', f: 'generate', value: null },
  { process: 0, type: 'ok', f: 'generate', value: 7 },
];

test('a duplicate id belongs to the step that first repeated it', async () => {
  const input = inputOf(['calm', 'kill:all', 'pause:all'].flatMap(stepThatGenerates7));
  const result = await makeChecker({ checker: 'unique-ids' }).check(input, defaultBudget);
  expect(withSteps(result, input).findings).toMatchObject([{ step: 'kill:all' }]);
});

function stepOfFinding(
  entries: RecordedEntry[],
  type: string,
  evidence: number[],
): string | undefined {
  const findings = [{ type, kind: 'safety', summary: '', entries: evidence }] as const;
  const result = { checker: 'any', verdict: invalid('safety'), summary: '', findings };
  return withSteps(result, inputOf(entries)).findings[0]!.step;
}

test.each(['lost-record', 'stale-token', 'held-by-two'])(
  '%s belongs to the step of its later operation',
  (type) => {
    const entries = ['calm', 'kill:all'].flatMap(stepThatGenerates7);
    expect(stepOfFinding(entries, type, [1, 4])).toBe('kill:all');
    expect(stepOfFinding(entries, type, [4, 1])).toBe('kill:all');
  },
);

test('the calm step is blamed for a response only if no fault came before it', () => {
  const [calm, invoke, ok] = stepThatGenerates7('calm');
  const begun = [calm!, invoke!, ...mark('sweep-step', { id: 'kill:all' })];
  const kill = { process: 'nemesis:kill', type: 'invoke', f: 'start', value: null } as const;
  expect(stepOfFinding([...begun, kill, ok!], 'missed-event', [1])).toBe('kill:all');
  expect(stepOfFinding([...begun, ok!, kill], 'missed-event', [1])).toBe('calm');
});
