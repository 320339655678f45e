import { expect, test } from 'vitest';
import { leadersMatter, evidenceRole, transactionRole } from './evidence-roles.ts';

test.each([
  ['set-full', 'lost-element', ['wrong', 'culprit', undefined]],
  ['set-full', 'duplicated-element', ['wrong', 'culprit', undefined]],
  ['total-queue', 'duplicated-element', ['culprit', 'wrong', undefined]],
  ['total-queue', 'lost-element', ['wrong', 'culprit', 'culprit']],
  ['own', 'constructor', [undefined, undefined, undefined]],
])('%s, %s: the operations are %j', (checker, type, kinds) => {
  expect([0, 1, 2].map((rank) => evidenceRole({ checker, type }, rank)?.kind)).toEqual(kinds);
});

test.each([
  ['Client 7 asked n3, which no longer led; n2 had been elected 2 s before.', 1, true],
  ['Client 7 asked n3, which acted as the leader.', 2, true],
  ['Client 7 asked n3, which acted as the leader.', 1, false],
  ['Client 7 asked n3.', 2, false],
  ['Faults until then: partition n1 | n2 n3 (n1 led at its start).', 2, false],
])('under "%s", %i leaders are drawn: %s', (sentence, leaderships, isDrawn) => {
  const finding = { kind: 'safety', summary: 'stale', story: [sentence] } as const;
  expect(leadersMatter(finding, leaderships)).toBe(isDrawn);
});

test('a lost append marks its reader and its writer, and another cycle none', () => {
  const lost = 'lost append: T14 read key "a" without 6, which T9 had appended 6.3 s before';
  const kinds = (summary: string) =>
    ['T14', 'T9', 'T1'].map((name) => transactionRole(summary, name)?.kind);
  expect(kinds(lost)).toEqual(['wrong', 'culprit', undefined]);
  expect(kinds('write skew: T14 and T9')).toEqual([undefined, undefined, undefined]);
});
