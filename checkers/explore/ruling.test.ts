import { expect, test } from 'vitest';
import { byDeclaration, harmless, inDoubt } from '../intent/caveats.ts';
import { byHarm, type Ruling, ruling, type RulingType } from './ruling.ts';

const warningOf = (type: RulingType): Ruling => ruling(type, '', '', harmless(''));
const sorted = (...rulings: Ruling[]): string[] => rulings.toSorted(byHarm).map(({ type }) => type);

test.each(['partial', 'refused-but-applied', 'loser-left-changes', 'repeated-call'] as const)(
  '%s damages data, and comes before findings that leave it intact',
  (type) => {
    const all = ['race-error', 'stale-read', 'hang', 'open-transaction', type] as const;
    expect(sorted(...all.map(warningOf))[0]).toBe(type);
  },
);

test('whatever decides the verdict comes before any warning', () => {
  const undecided = ruling('wrong-read', '', '', inDoubt(''));
  expect(sorted(warningOf('partial'), undecided, ruling('crash', '', ''))).toEqual([
    'crash',
    'wrong-read',
    'partial',
  ]);
});

test.each([
  [undefined, 'violation'],
  [inDoubt('why'), 'undecided'],
  [harmless('why'), 'warning'],
  [byDeclaration('why'), 'warning'],
])('a loss with the caveat %j is graded as %s', (caveat, grade) => {
  expect(ruling('lost-work', 'orders', 'lost', caveat)).toMatchObject({
    grade,
    summary: caveat ? 'lost; why' : 'lost',
  });
});
