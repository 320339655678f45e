import { expect, test } from 'vitest';
import { nsPerSecond, type TrueTimeNs } from '../../core/time.ts';
import { firstNewKey, SweepKeys } from './keys.ts';

const drawn = [1, 2, 3, 4, 5];

function started() {
  let seconds = 0;
  const keys = new SweepKeys({ now: () => (seconds * nsPerSecond) as TrueTimeNs });
  const usedAt = (at: number, isBurst = false) => {
    seconds = at;
    return new Set(drawn.map((key) => keys.replace(key, isBurst)));
  };
  usedAt(0);
  return { keys, usedAt };
}

test('retires keys while a fault lasts, and other ones in the next step', () => {
  const { keys, usedAt } = started();
  keys.beginStep();
  keys.beginFault(3, false);
  keys.confirmFault();
  const [early, middle, late] = [0, 1.5, 9].map((at) => usedAt(at));
  expect([early, middle, late].map((used) => used!.size)).toEqual([5, 4, 2]);
  expect(late!.isSubsetOf(middle!)).toBe(true);
  keys.beginStep();
  expect(usedAt(9).size).toBe(5);
  keys.beginFault(3, false);
  keys.confirmFault();
  expect(usedAt(20)).not.toEqual(late);
});

test('retires some keys only after a fault that is slow to start has taken effect', () => {
  const { keys, usedAt } = started();
  keys.beginFault(0.5, false);
  expect(usedAt(4).size).toBe(4);
  keys.confirmFault();
  expect([4, 4.25, 4.5].map((at) => usedAt(at).size)).toEqual([4, 3, 2]);
});

test('a repeated fault brings no key back', () => {
  const { keys, usedAt } = started();
  keys.beginFault(0.5, false);
  keys.confirmFault();
  const live = usedAt(2);
  keys.beginFault(0.5, false);
  keys.confirmFault();
  expect(usedAt(2)).toEqual(live);
});

test('keeps every key for a fault that needs contention', () => {
  const { keys, usedAt } = started();
  keys.usesNewKeys = true;
  keys.beginFault(3, true);
  for (let round = 0; round < 20; round++) expect(usedAt(9, true)).toEqual(new Set(drawn));
});

test('a new key starts with a burst, and only if the service accepts new keys', () => {
  const { keys, usedAt } = started();
  for (let round = 0; round < 20; round++) expect(usedAt(0, true)).toEqual(new Set(drawn));
  keys.usesNewKeys = true;
  for (let round = 0; round < 20; round++) expect(usedAt(0)).toEqual(new Set(drawn));
  expect([...usedAt(0, true)]).toEqual([1, 2, firstNewKey + 1, firstNewKey + 2, firstNewKey + 3]);
});

test('retires a stale key until the next step, but not every key', () => {
  const { keys, usedAt } = started();
  for (const key of [3, 4]) keys.spare(key);
  expect(usedAt(0)).toEqual(new Set([1, 2, 4, 5]));
  keys.beginStep();
  expect(usedAt(0).size).toBe(5);
});
