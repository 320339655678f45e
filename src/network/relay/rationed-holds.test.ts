import { expect, test } from 'vitest';
import { seededRandom } from '../../core/random.ts';
import { holdPolicy } from '../../wire/taps/holds.ts';
import { resp, tapWith } from '../../wire/taps/tap.fixture.ts';
import { RationedHolds } from './rationed-holds.ts';

test('a request of 1,000 writes is held for about a fifth of its time', () => {
  const holds = new RationedHolds();
  holds.use(holdPolicy(seededRandom('1'), 1), 20);
  const { tap, seen } = tapWith([holds]);
  let heldMs = 0;
  for (let i = 0; i < 1000; i++) {
    const { holdMs } = tap.fromSender(resp('INCR a'));
    heldMs += holdMs;
    seen.nowNs += (holdMs + 1) * 1e6;
  }
  const fifthMs = seen.nowNs / 5e6;
  expect(heldMs).toBeGreaterThan(fifthMs);
  expect(heldMs).toBeLessThanOrEqual(fifthMs + 2 * 20);
});
