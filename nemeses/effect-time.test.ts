import { expect, test, vi } from 'vitest';
import { hostClock, nsPerMs } from '../src/core/time.ts';
import { effectTimeFrom } from './effect-time.ts';

test('a fault of real nodes says how long ago it took effect', () => {
  using now = vi.spyOn(hostClock, 'now');
  now.mockReturnValueOnce(1000 * nsPerMs).mockReturnValueOnce(1400 * nsPerMs);
  expect(effectTimeFrom(hostClock)()).toEqual({ reachedMsAgo: 400 });
});

test('the evidence of a simulated fault stays as it was recorded', () => {
  expect(effectTimeFrom({ ...hostClock })()).toEqual({});
});
