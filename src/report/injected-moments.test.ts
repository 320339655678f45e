import { expect, test } from 'vitest';
import { injectedMoments } from './injected-moments.ts';

const link = { from: 'n3', to: 'n1' };
const resets = [
  { ...link, atNs: 1e9, unanswered: 'POST /early' },
  { ...link, atNs: 3e9 },
  { ...link, atNs: 4e9, unanswered: 'GET /ledger/3' },
  { ...link, atNs: 5e9, unanswered: 'POST /ledger/3' },
];

test('a reset is drawn only if it lost the reply to a write during the finding', () => {
  expect(injectedMoments({ slowShare: 0, resets }, [6e6, 2e6])).toMatchObject([
    { text: 'resets n3 → n1: the reply to POST /ledger/3 is lost', startUs: 5e6 },
  ]);
  expect(injectedMoments({ slowShare: 0, resets }, [])).toEqual([]);
});
