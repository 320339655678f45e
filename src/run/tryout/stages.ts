/** Runs the stages of a tryout on a cluster that has started, until one of them throws. */
import type { ActiveRun } from '../phases/active-run.ts';
import { listeningRoles } from '../phases/listening-roles.ts';
import { tryCalls } from './calls.ts';
import { tryCut } from './cut.ts';
import { checkData } from './data.ts';
import { listFaults } from './faults.ts';
import { tryRestart } from './restart.ts';
import { type StageName, type StageResult, TryoutProblem } from './stage.ts';
import { checkStart } from './start.ts';

type Stage = (run: ActiveRun) => StageResult | Promise<StageResult>;

const stages: Readonly<Record<Exclude<StageName, 'events' | 'settings'>, Stage>> = {
  start: checkStart,
  calls: tryCalls,
  cut: tryCut,
  restart: tryRestart,
  data: checkData,
  faults: listFaults,
};

export interface StageListener {
  onBegin(stage: StageName): void;
  onResult(stage: StageName, result: StageResult): void;
}

export async function runStages(run: ActiveRun, listener: StageListener): Promise<void> {
  if (await needsMoreLinks(run)) return;
  // The simulator's random connection resets would look like errors of the client.
  run.cluster.allowResets?.(false);
  for (const [name, stage] of Object.entries(stages) as [StageName, Stage][]) {
    listener.onBegin(name);
    try {
      const result = await stage(run);
      await throwIfNodeExited(run);
      run.signal.throwIfAborted();
      listener.onResult(name, result);
    } catch (thrown) {
      run.signal.throwIfAborted();
      if (name === 'calls' && (await needsMoreLinks(run))) return;
      // Errors of clients are only a symptom of an exit. A restart explains its own.
      if (name !== 'restart') await throwIfNodeExited(run);
      throw thrown;
    }
  }
}

/** Whether the cluster must start again, with links to ports that it was found to listen at. */
async function needsMoreLinks(run: ActiveRun): Promise<boolean> {
  run.portSearch?.report((await listeningRoles(run)) ?? new Map());
  return run.portSearch?.needsRestart() === true;
}

async function throwIfNodeExited({ exits, cluster }: ActiveRun): Promise<void> {
  for (const { node, how, error } of exits) {
    const isPeriodic = cluster.nodes.supervision?.isPeriodic(node) === true;
    if (isPeriodic || (await cluster.nodes.state(node)) !== 'dead') continue;
    throw new TryoutProblem(
      `node ${node} exited unexpectedly: ${how}${error ? `, after logging "${error}"` : ''}`,
      'check its `command` and `environment`, and `restart` if it is meant to exit; if they are right, dsp test judges the system',
      node,
    );
  }
}
