import { expect, test } from 'vitest';
import { groupFindings } from './explore-groups.ts';

test('the errors of all losers share a line, and other findings of separate trials do not', () => {
  const findings = [
    { type: 'partial', summary: 'buy left part of its change', trial: 1 },
    { type: 'partial', summary: 'pay left part of its change', trial: 2 },
    { type: 'race-error', summary: 'buy gets 500 when buy races buy', trial: 3 },
    { type: 'race-error', summary: 'pay gets 503 when buy races pay', trial: 4 },
  ];
  expect(groupFindings(findings, ({ trial }) => trial).map(({ summary }) => summary)).toEqual([
    'buy left part of its change',
    'pay left part of its change',
    'the loser of a race gets an error: buy gets 500, pay gets 503',
  ]);
});
