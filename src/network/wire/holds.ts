/**
 * Holds some statements back, so that others overtake their transaction. For the server and its
 * client this is only a slow packet, but it comes where a race is most likely to be lost.
 */
import { isServiceCall } from '../../core/protocols/registry.ts';
import type { Random } from '../../core/random.ts';
import type { Policy } from './policy.ts';

const holdMsMin = 2;
export const holdMsMax = 200;

/**
 * Holds this share of the writes and of the statements in transactions. Outside of a transaction, a
 * write often depends on a read just before it. The decision depends only on the moment, so that a
 * simulated run keeps its holds when it is shrunk.
 */
export const holdPolicy = (random: Random, share: number): Policy => ({
  request(request) {
    const { protocol, arrivedNs } = request.exchange;
    const fraction = random.fractionAt(Math.round(arrivedNs / 1000));
    if (fraction >= share || isServiceCall(protocol)) return undefined;
    if (!request.isInTransaction && request.access.kind !== 'write') return undefined;
    return { kind: 'hold', ms: holdMsMin * (holdMsMax / holdMsMin) ** (fraction / share) };
  },
});

/**
 * Runs each action after its hold and after those before it, and tells it how long it has waited.
 * Holds overlap: if they added up, a busy connection would fall ever further behind.
 */
export function heldQueue(clock: {
  after(delayMs: number, callback: () => void): unknown;
  monotonicNow(): number;
}): (holdMs: number, act: (heldMs: number) => void) => void {
  const waiting: { readonly sinceMs: number; isDue: boolean; act(heldMs: number): void }[] = [];
  const runDue = (): void => {
    while (waiting[0]?.isDue === true) {
      const first = waiting.shift()!;
      first.act(clock.monotonicNow() - first.sinceMs);
    }
  };
  return (holdMs, act) => {
    const entry = { sinceMs: clock.monotonicNow(), isDue: holdMs === 0, act };
    waiting.push(entry);
    if (entry.isDue) return runDue();
    clock.after(holdMs, () => {
      entry.isDue = true;
      runDue();
    });
  };
}
