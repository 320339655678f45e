/**
 * Assumptions about which transaction comes first, where nothing but a circle of waits says so.
 *
 * In such a circle, at least one writer of a version that is still to be read was placed too early;
 * which one is drawn at random. An assumption that is in the way later is dropped and not made
 * again; if there is none, all are dropped and drawn again. Fixed rules, such as choosing the
 * latest writer, repeat the same wrong choice.
 */
import { seededRandom } from '../../../../src/core/random.ts';
import type { Demands } from './demands.ts';
import type { Wait } from './wait-reason.ts';

export interface Assumptions {
  /** By transaction, those that are assumed to precede it. */
  readonly before: ReadonlyMap<number, readonly number[]>;
  /**
   * Breaks a circle in which each transaction waits for the next. Returns the one that was placed
   * too early; undefined if nothing can be assumed.
   */
  assume(circle: readonly number[], waits: readonly Wait[]): number | undefined;
  /** Drops an assumption of the circle; false if it has none. */
  drop(circle: readonly number[], waits: readonly Wait[]): boolean;
  dropAll(): void;
}

export function assumptions({ latest, earliest, isRealtime }: Demands): Assumptions {
  const random = seededRandom('serial order');
  const before = new Map<number, number[]>();
  const dropped = new Set<string>();
  const mayComeBefore = (earlier: number, t: number) =>
    !(isRealtime && latest[t]! < earliest[earlier]!) && !dropped.has(`${earlier} ${t}`);
  return {
    before,
    assume(circle, waits) {
      const possible = circle.flatMap((earlier, at): [number, number][] => {
        const wait = waits[at]!;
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
    drop(circle, waits) {
      for (const [at, wait] of waits.entries()) {
        if (wait === 'never' || wait.because !== 'assumed') continue;
        const t = circle[at]!;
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
