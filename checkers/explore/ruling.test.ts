import { expect, test } from 'vitest';
import { byHarm, ruling } from './ruling.ts';

const sorted = (...rulings: [grade: 'violation' | 'warning', type: string][]): string[] =>
  rulings
    .map(([grade, type]) => ruling(grade, type, '', ''))
    .toSorted(byHarm)
    .map(({ type }) => type);

test.each(['partial', 'refused-but-applied', 'loser-left-changes', 'repeated-call'])(
  '%s damages data, and comes before findings that leave it intact',
  (type) => {
    const harmless = ['race-error', 'stale-read', 'hang', 'open-transaction'];
    const all = [...harmless, type].map((each) => ['warning', each] as ['warning', string]);
    expect(sorted(...all)[0]).toBe(type);
  },
);

test('a violation comes before any warning, because it decides the verdict', () => {
  expect(sorted(['warning', 'partial'], ['violation', 'crash'])).toEqual(['crash', 'partial']);
});
