import { expect, test } from 'vitest';
import { cutOf, faultEffectsOf } from './fault-effects.ts';

test.each([
  ['n1→n3 n3→n1 n2→n3 n3→n2', 'n1 n2 | n3'],
  ['n1→n3 n3→n1', 'cut n1→n3 n3→n1'],
  ['n1→n3 n2→n3', 'cut n1→n3 n2→n3'],
])('the cut %s is shown as %s', (cut, text) => {
  expect(cutOf({ order: ['n3', 'n1', 'n2'], evidence: { cut: cut.split(' ') } })).toBe(text);
});

test.each([
  [{ after: { n1: 'dead' }, struck: { n1: { bytesLost: 18 } } }, 'lost 18 unsynced bytes'],
  [{ after: { n1: { aheadMsMin: -50, aheadMsMax: -50, rate: 1 } } }, 'off by -50 ms'],
  [{ struck: { n1: 'bit 2 of log' } }, 'bit 2 of log flipped'],
])('the evidence %j is shown at its node', (evidence, text) => {
  expect(faultEffectsOf({ evidence })).toEqual([{ node: 'n1', text }]);
});
