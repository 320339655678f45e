/** What every run with a load does about loops, whatever its mode. */
import { electionSeen, type Election } from '../../../checkers/loops/series.ts';
import { type Entry, phaseProcess } from '../../core/history/entry.ts';
import { modeTraitsOf } from '../../core/model/mode-traits.ts';
import { usesEnv } from '../../core/model/roles.ts';
import type { ActiveRun } from '../phases/active-run.ts';
import { pollElections } from './elections.ts';

/** Records elections from the start of the load, until it is disposed. */
export function recordElections(run: ActiveRun): Disposable | undefined {
  const { plan, resolved, cluster, interpreter, listeners } = run;
  const isDemo = usesEnv(resolved.system);
  // Such a run is an exact function of its seed, with which polls would interfere.
  if (isDemo && run.isVirtual && modeTraitsOf(plan).hasPlannedLoad) return undefined;
  const roles = cluster.topology.roles.filter(
    ({ name, nodes, job }) =>
      !job && nodes.length > 1 && (isDemo || resolved.system.roles[name]!.reportsStatus),
  );
  const ended = new AbortController();
  const record = (election: Election): void => interpreter.note(electionSeen, election);
  const begin = ({ process, f }: Entry): void => {
    if (process !== phaseProcess || f !== 'load') return;
    // A poll rejects only when it is ended, or when the history cannot be written.
    for (const role of roles)
      pollElections(cluster, role, record, AbortSignal.any([ended.signal])).catch(() => {});
  };
  listeners.add(begin);
  return { [Symbol.dispose]: () => ended.abort() };
}

/** Undefined if there is nothing to wait for. The clients have ended, so the cluster is idle. */
export function watchLoopsAtEnd({
  loops,
  cluster,
  signal,
}: ActiveRun): Promise<unknown> | undefined {
  const suspects = signal.aborted || loops.hasProblem ? [] : loops.suspects({ isEnd: true });
  if (suspects.length === 0) return undefined;
  cluster.allowResets?.(false);
  return loops
    .watch(suspects, signal, () => loops.hasProblem)
    .catch((error: unknown) => {
      if (!signal.aborted) throw error;
    });
}
