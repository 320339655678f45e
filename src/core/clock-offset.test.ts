import { expect, test } from 'vitest';
import { clockOffsetNs } from './clock-offset.ts';

/** Measures a clock that is `behindNs` behind ours, by calls with these delays there and back. */
function measure(behindNs: number, delaysNs: readonly (readonly [number, number])[]) {
  let nowNs = 1e12;
  let call = 0;
  const readOtherNs = async (): Promise<number> => {
    const [thereNs, backNs] = delaysNs[call++ % delaysNs.length]!;
    const otherNs = nowNs + thereNs - behindNs;
    nowNs += thereNs + backNs;
    return otherNs;
  };
  return clockOffsetNs(readOtherNs, () => nowNs);
}

test('the same clock has no offset, however uneven the delays are', async () => {
  expect(await measure(0, [[9000, 10]])).toBe(0);
});

test.each([5e11, -5e11])('a clock that is %d ns behind has that offset', async (behindNs) => {
  expect(await measure(behindNs, [[100, 100]])).toBe(behindNs);
});

test('a slow call does not spoil the measurement', async () => {
  const delaysNs = [
    [8e9, 100],
    [100, 100],
  ] as const;
  expect(await measure(5e11, delaysNs)).toBe(5e11);
});
