import { expect, test } from 'vitest';
import type { StepResult } from '../../core/findings/sweep-table.ts';
import { sweepLines, sweepMarkdown } from './sweep-lines.ts';
import { plain } from './terminal.ts';

const figures = { requests: 9, failed: 2, recoverySeconds: 0.5 };
const scenario = (fault: string, result: Partial<StepResult>): StepResult => ({
  id: `${fault}:leader`,
  fault,
  target: 'leader',
  group: 'votes',
  isScenario: true,
  outcome: 'passed',
  ...figures,
  ...result,
});
const steps: StepResult[] = [
  { id: 'calm', fault: 'none', target: '', outcome: 'passed', ...figures },
  scenario('stale-lease', { observed: 'n1 got 3 reads' }),
  scenario('late-votes', { outcome: 'hit-nothing', isUnreached: true, why: 'no node stood' }),
  scenario('voter-restart', { outcome: 'violation', observed: 'n3 restarted' }),
  scenario('old-entry', { outcome: 'not-run' }),
];

test('the terminal lists the scenarios that ran', () => {
  expect(sweepLines(steps, {}, plain, 80).slice(3, 9)).toEqual([
    '  votes',
    '    stale-lease:leader     ✓ 2 / 0.5',
    '    late-votes:leader      not reached',
    '    voter-restart:leader   ✗ 2 / 0.5',
    '      n3 restarted',
    '',
  ]);
});

test('the summary says what each scenario observed, or why it was not reached', () => {
  const markdown = sweepMarkdown(steps).join('\n');
  expect(markdown).toContain('| ✓ passed, 2 of 9 failed, 0.5 s | n1 got 3 reads |');
  expect(markdown).toContain('| not reached | no node stood |');
});
