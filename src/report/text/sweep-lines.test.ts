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
    '    late-votes:leader      not tested',
    '    voter-restart:leader   ✗ 2 / 0.5',
    '      n3 restarted',
    '',
  ]);
});

test('the summary says what each scenario observed, or why it was not tested', () => {
  const markdown = sweepMarkdown(steps).join('\n');
  expect(markdown).toContain('| ✓ passed, 2 of 9 failed, 0.5 s | n1 got 3 reads |');
  expect(markdown).toContain('| not tested | no node stood |');
});

test('twenty kinds of points and a long log line fit into 100 columns', () => {
  const slug = 'finished-scheduled-compaction-of-the-key-value-store-and-released-its-snapshot';
  const states = { tried: ['data-lost', 'zeros'], equal: ['all-kept'], left: ['torn', 'holes'] };
  const point = (fault: string, target: string): StepResult => ({
    id: `${fault}:${target}`,
    fault,
    target,
    group: 'crash points of the load',
    outcome: 'passed',
    ...figures,
    ...(/before|after/.test(fault) && { states }),
  });
  const points = ['hold', 'fail', 'after', 'before'].flatMap((way) =>
    ['write', 'sync', 'rename', 'unlink', 'create'].map((call) => point(`${way}-${call}`, 'wal')),
  );
  const lines = sweepLines([steps[0]!, ...points, point('after-line', slug)], {}, plain, 100);
  expect(lines.filter(({ length }) => length > 100)).toEqual([]);
  expect(lines[3]).toMatch(/of the load +before +after +fail +hold$/);
  expect(lines[4]).toMatch(/write:wal +✓ 2\+1 of 5 +✓ 2\+1 of 5 +✓ 2 \/ 0.5 +✓ 2 \/ 0.5$/);
  expect(lines[9]).toBe(`  line:${slug}`);
});
