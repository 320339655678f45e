/**
 * Delays some statements, so that other transactions overtake theirs. To the server and its client
 * a hold is only a slow packet, but it comes where a race is most likely to do harm.
 */
import { isServiceCall } from '../protocols/registry.ts';
import type { Random } from '../../core/random.ts';
import type { Policy } from './policy.ts';

const holdMsMin = 2;
export const holdMsMax = 200;

/**
 * Holds the given share of writes and of statements in transactions. A write outside of a
 * transaction is included because it often depends on a read just before it. The decision depends
 * only on the time, so that a simulated run keeps its holds when it is shrunk.
 */
export const holdPolicy = (random: Random, share: number): Policy => ({
  mayHoldAt: (timeNs) => drawAt(random, timeNs) < share,
  request(request) {
    const { protocol, arrivedNs } = request.exchange;
    const fraction = drawAt(random, arrivedNs);
    if (fraction >= share || isServiceCall(protocol)) return undefined;
    if (!request.isInTransaction && request.access.kind !== 'write') return undefined;
    // The same draw gives the duration, which is log-uniform between the two limits.
    return { kind: 'hold', ms: holdMsMin * (holdMsMax / holdMsMin) ** (fraction / share) };
  },
});

const drawAt = (random: Random, timeNs: number): number =>
  random.fractionAt(Math.round(timeNs / 1000));

/**
 * Returns a function that runs each callback after its hold and after all earlier callbacks, and
 * passes it the time that it waited. Holds overlap: if they added up, a busy connection would fall
 * further and further behind.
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
