import { expect, test } from 'vitest';
import { sampleFindings } from './finding-title.ts';

const findings = ['a', 'a', 'a', 'b', 'a', 'c'].map((title, index) => ({
  type: 'crash',
  title,
  summary: `${title}${index}`,
}));

test.each([
  [6, 'a0 a1 a2 b3 a4 c5'],
  [4, 'a0 a1 b3 c5'],
  [1, 'a0 b3 c5'],
])('a sample of %i findings has one of each title', (count, summaries) => {
  expect(sampleFindings(findings, count).map(({ summary }) => summary)).toEqual(
    summaries.split(' '),
  );
});
