import { expect, test } from 'vitest';
import { notableLines } from './notable-lines.ts';

const places = [
  { node: 'n1', startUs: 2e6, endUs: 2.1e6 },
  { node: 'n2', startUs: 4e6, endUs: 4.1e6 },
];
const faults = [
  { startUs: 3e6, endUs: 3.5e6, effects: [{ node: 'n3', text: 'dead' }] },
  { startUs: 0, endUs: 1e6, effects: [{ node: 'n4', text: 'dead' }] },
];

test.each([
  ['of its node, meanwhile', 'n2', 3, 'promoted', 1],
  ['of a node that was struck meanwhile', 'n3', 3.6, 'log truncated', 1],
  ['of another node', 'n4', 3, 'promoted', 0],
  ['from before', 'n1', 1, 'recovered', 0],
  ['from afterwards', 'n2', 5, 'promoted', 0],
  ['of routine', 'n2', 3, 'accepted a connection', 0],
  ['that the story quotes', 'n2', 3, 'panic: no disk', 0],
])('a line %s (%s at %d s: %s) is shown %i times', (_, node, seconds, text, count) => {
  const logs = [{ node, timeUs: seconds * 1e6, text }];
  const finding = { logs, summary: '', story: ['Last lines of n2: panic: no disk'] };
  expect(notableLines(finding, places, faults)).toHaveLength(count);
});
