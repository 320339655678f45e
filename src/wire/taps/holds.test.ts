import { expect, test } from 'vitest';
import { VirtualTime } from '../../simulator/clock/virtual-time.ts';
import { heldQueue } from './holds.ts';

test('requests keep their order behind a hold, and holds do not add up', async () => {
  const time = new VirtualTime();
  const inOrder = heldQueue({
    after: (delayMs, callback) => time.after(delayMs, callback),
    monotonicNow: () => time.nowMs,
  });
  const held: string[] = [];
  for (const holdMs of [0, 50, 0, 30, 80])
    inOrder(holdMs, (ms) => void held.push(`${holdMs}: ${ms}`));
  while (await time.step(1000));
  expect(held).toEqual(['0: 0', '50: 50', '0: 50', '30: 50', '80: 80']);
});
