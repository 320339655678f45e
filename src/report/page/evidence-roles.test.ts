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
  ['Faults until then: partition n1 | n2 n3 (n1 was leader when it began).', 2, false],
])('under "%s", %i leaders are drawn: %s', (sentence, leaderships, isDrawn) => {
  const finding = { kind: 'safety', summary: 'stale', story: [sentence] } as const;
  expect(leadersMatter(finding, leaderships)).toBe(isDrawn);
});

test('a lost append marks its reader and its writer, and another cycle none', () => {
  const lost = { anomaly: 'lost', reader: 14, writer: 9 } as const;
  const kinds = (append?: typeof lost) =>
    [14, 9, 1].map((index) => transactionRole(append, index)?.kind);
  expect(kinds(lost)).toEqual(['wrong', 'culprit', undefined]);
  expect(kinds()).toEqual([undefined, undefined, undefined]);
});
