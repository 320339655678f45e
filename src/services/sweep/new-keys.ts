/** Finds out, before the load, whether a service works with keys that no data was seeded for. */
import { onThreads } from '../../core/generator/on-threads.ts';
import { map } from '../../core/generator/transform.ts';
import type { Key } from '../../core/history/entry.ts';
import type { ActiveRun } from '../../run/phases/active-run.ts';
import type { EffectTraffic } from './effects/traffic.ts';
import { firstNewKey } from './keys.ts';

/**
 * Performs every action on a known key and on a new one. The new one must do as well: the same
 * successes, and as many writes, because an `UPDATE` of a row that does not exist succeeds too.
 */
export async function acceptsNewKeys(run: ActiveRun, traffic: EffectTraffic): Promise<boolean> {
  const { resolved, interpreter, actions, trials, wire, signal } = run;
  if (resolved.workload.mayGetNewKeys !== true || wire === undefined) return false;
  if (!(await actions!.workload.tryPrepare(firstNewKey))) return false;
  const tryKey = async (key: Key): Promise<{ successes: number; writes: number }> => {
    await wire.flush();
    const actionsBefore = actions!.log.actions.length;
    const writesBefore = traffic.writeCount;
    const trial = map((operation) => ({ ...operation, key }), trials('warm-up'));
    await interpreter.interpret(
      onThreads((thread) => thread === 0, trial, 'client'),
      signal,
    );
    await wire.flush();
    const performed = actions!.log.actions.slice(actionsBefore);
    const successes = performed.filter(({ outcome }) => outcome === 'ok').length;
    return { successes, writes: traffic.writeCount - writesBefore };
  };
  const known = await tryKey(1);
  const unknown = await tryKey(firstNewKey);
  return unknown.successes >= Math.max(1, known.successes) && unknown.writes >= known.writes;
}
