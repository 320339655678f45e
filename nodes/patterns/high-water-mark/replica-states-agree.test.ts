import { expect, test } from 'vitest';
import type { Observed } from '../../../src/core/model/observed.ts';
import type { ObservedGroup } from '../../../src/core/seams/observed-invariant.ts';
import { replicaStatesAgree } from './replica-states-agree.ts';

function digested(node: string, digest: string, { index = 7, scope = '', sinceNs = 0 } = {}) {
  const seen = { source: 'status', stream: 'status', start: 1, sinceNs };
  const stamp = { node, number: 0, timeNs: sinceNs + 1, seen };
  return { ...stamp, event: 'state-digested', index, digest, scope } as Observed;
}

/** The summary of the violation, or the number of comparisons. */
function judged(events: readonly Observed[], allKeptData = true): string | number {
  let cases = 0;
  const group: Partial<ObservedGroup> = {
    countCase: () => void (cases += 1),
    allKeptData: () => allKeptData,
  };
  const judge = replicaStatesAgree.begin(group as ObservedGroup);
  return events.map((event) => judge.onEvent(event)).find(Boolean)?.summary ?? cases;
}

const first = digested('n1', 'a');

test('counts each replica that agrees with an earlier one, and no repetition', () => {
  const all = [first, digested('n2', 'a'), digested('n3', 'a')];
  expect(judged([...all, ...all])).toBe(2);
});

test('names the replica that differs', () => {
  expect(judged([first, digested('n2', 'a'), digested('n3', 'b')])).toBe(
    'at index 7, the data of n3 differed from that of n1: the digests are b and a',
  );
});

test.each([{ index: 8 }, { scope: 'v2' }])('does not compare a digest with %o', (position) => {
  expect(judged([first, digested('n2', 'b', position)])).toBe(0);
});

test('a loss of data excuses only digests of different times', () => {
  const later = digested('n2', 'b', { sinceNs: 5 });
  expect(judged([first, later], false)).toBe(0);
  expect(judged([first, later])).toContain('differed');
  expect(judged([first, digested('n2', 'b')], false)).toContain('differed');
});
