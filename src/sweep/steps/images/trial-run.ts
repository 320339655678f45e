/** Clients and nemeses for a cluster whose own run is over. They do not add to its history. */
import { type ActiveRun, openRun } from '../../../run/phases/active-run.ts';
import type { RunContext } from '../../../run/phases/run-context.ts';

type TrialSettings = Pick<RunContext, 'resolved' | 'checks' | 'originNs' | 'earlier' | 'record'>;

/** Leaves out the finished run's watchers, which must not see its nodes go back in time. */
export function openTrialRun(finished: ActiveRun, settings: TrialSettings): ActiveRun {
  const { plan, cluster, runFolder, calm, trials, userCode, program, signal, stopNow } = finished;
  const run = openRun(
    {
      plan,
      cluster,
      runFolder,
      calm,
      userCode,
      program,
      signal,
      stopNow,
      fail: finished.fail,
      isVirtual: false,
      onStart() {},
      ...settings,
    },
    { ...plan, keepsHistory: false },
  );
  return { ...run, trials, usesDatabases: undefined };
}

export async function killAll({ cluster: { nodes } }: ActiveRun): Promise<void> {
  await Promise.all(nodes.ids.map((node) => nodes.kill(node)));
}
