/**
 * The interpreter stops waiting for a `start` when the load ends early. A nemesis whose `apply`
 * kills nodes some time after it began would then kill them after they have been healed.
 */
import type { Nemesis } from '../src/core/seams/nemesis.ts';
import type { Clock } from '../src/core/time.ts';

/** Makes `heal` wait for an `apply` that is still running. That `apply` must have a time limit. */
export function healingAfterApply<Value>(nemesis: Nemesis<Value>): Nemesis<Value> {
  // A cluster may be narrowed to some roles for each call, but it keeps its clock.
  const running = new WeakMap<Clock, Promise<unknown>>();
  return {
    ...nemesis,
    apply(operation, cluster, clients) {
      const applying = nemesis.apply(operation, cluster, clients);
      const forget = (): boolean => running.delete(cluster.clock);
      running.set(cluster.clock, applying.then(forget, forget));
      return applying;
    },
    heal(cluster, clients) {
      const heal = (): ReturnType<Nemesis['heal']> => nemesis.heal(cluster, clients);
      return running.get(cluster.clock)?.then(heal) ?? heal();
    },
  };
}
