/**
 * The guesses with which the search for a serial order (`serial-order.ts`) breaks a cycle of
 * transactions that wait for each other.
 *
 * In such a cycle, at least one writer of a version that is still to be read was placed too early.
 * Which one is chosen at random, because a fixed rule such as "the latest writer" repeats the same
 * wrong choice. An assumption that later causes a cycle is dropped and not made again. If a cycle
 * has none to drop, all are dropped and drawn again.
 *
 * The search builds the order by appending ("placing") one transaction at a time. An assumption
 * says that one transaction must be placed before another. `waits[i]` is why `cycle[i]` waits.
 */
import { seededRandom } from '../../../../src/core/random.ts';
import type { OrderConstraints } from './constraints.ts';
import type { Wait } from './wait-reason.ts';

export interface Assumptions {
  /** For each transaction, the transactions that are assumed to precede it. */
  readonly before: ReadonlyMap<number, readonly number[]>;
  /**
   * Breaks a cycle in which each transaction waits for the next. Returns the transaction that was
   * placed too early, or undefined if nothing can be assumed.
   */
  assume(cycle: readonly number[], waits: readonly Wait[]): number | undefined;
  /** Drops one of the cycle's assumptions. Returns false if it has none. */
  drop(cycle: readonly number[], waits: readonly Wait[]): boolean;
  dropAll(): void;
}

export function assumptions({ latest, earliest, isRealtime }: OrderConstraints): Assumptions {
  const random = seededRandom('serial order');
  const before = new Map<number, number[]>();
  // The dropped assumptions, as "earlier later".
  const dropped = new Set<string>();
  // Real time rules an assumption out if `t` had committed before `earlier` can have.
  const mayComeBefore = (earlier: number, t: number) =>
    !(isRealtime && latest[t]! < earliest[earlier]!) && !dropped.has(`${earlier} ${t}`);
  return {
    before,
    assume(cycle, waits) {
      // A transaction that waits for a reader of the current version wants to overwrite that
      // version. It would not have to wait if it came before the version's writer.
      const possible = cycle.flatMap((earlier, i): [number, number][] => {
        const wait = waits[i]!;
        if (wait === 'never' || wait.because !== 'unread') return [];
        return mayComeBefore(earlier, wait.writer) ? [[earlier, wait.writer]] : [];
      });
      if (possible.length === 0) return undefined;
      const [earlier, tooSoon] = random.pick(possible);
      const others = before.get(tooSoon);
      if (others === undefined) before.set(tooSoon, [earlier]);
      else others.push(earlier);
      return tooSoon;
    },
    drop(cycle, waits) {
      for (const [i, wait] of waits.entries()) {
        if (wait === 'never' || wait.because !== 'assumed') continue;
        const t = cycle[i]!;
        before.set(
          t,
          before.get(t)!.filter((each) => each !== wait.on),
        );
        dropped.add(`${wait.on} ${t}`);
        return true;
      }
      return false;
    },
    dropAll() {
      before.clear();
      dropped.clear();
    },
  };
}
