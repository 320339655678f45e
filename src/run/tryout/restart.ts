/** The stage `restart`: a killed node starts again on its old disk, and clients are served. */
import { once } from 'node:events';
import { isResponse } from '../../../checkers/availability/error-classes.ts';
import { DspError } from '../../core/errors.ts';
import type { Entry } from '../../core/history/entry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { clientNodes } from '../../core/model/topology.ts';
import type { ActiveRun } from '../phases/active-run.ts';
import { settle } from '../phases/settle.ts';
import { untilRestarted } from '../phases/slow-starts.ts';
import { performAt } from './caller.ts';
import { succeedsWithin } from './poll.ts';
import { skipped, type StageResult, TryoutProblem, worked } from './stage.ts';
import { unsettledText } from './start.ts';
import { lacksClient, noTargets, targetRoles } from './targets.ts';

const restartHint =
  '`command` and `environment` must also work on a disk that has data: look for a flag that bootstraps or joins a cluster, or a stale lock file; if they are right, dsp test --nemesis kill judges the system';

export async function tryRestart(run: ActiveRun): Promise<StageResult> {
  const members = targetRoles(run)[0]?.nodes;
  if (members === undefined) return skipped(noTargets);
  // The first member of a store often has a flag to bootstrap, and the others one to join.
  const nodes = members.slice(0, run.actions === undefined ? 2 : 1);
  for (const node of nodes) {
    await killAndRestart(run, [node]);
    if (run.resolved.traffic === undefined && !lacksClient(run)) await untilServed(run, node);
  }
  return worked(`${nodes.join(', then ')} came back after SIGKILL`);
}

/** Resolves when the cluster has settled again. */
export async function killAndRestart(run: ActiveRun, victims: readonly NodeId[]): Promise<void> {
  const { plan, resolved, cluster, signal } = run;
  const { nodes, clock } = cluster;
  const problem = (text: string): TryoutProblem =>
    new TryoutProblem(`after a kill of ${victims.join(', ')}, ${text}`, restartHint, victims[0]);
  nodes.supervision?.endStartup();
  await Promise.all(victims.map((node) => nodes.kill(node)));
  try {
    signal.throwIfAborted();
    // A restart cannot be cancelled, and Ctrl-C must not wait for a node that never gets ready.
    const restarts = Promise.all(victims.map((node) => nodes.restart(node)));
    await Promise.race([restarts, once(signal, 'abort')]);
  } catch (thrown) {
    throw thrown instanceof DspError ? problem(thrown.message) : thrown;
  }
  await untilRestarted(nodes, clock, signal);
  const unsettled = await settle(cluster, resolved.system, plan.recoveryBoundSeconds, signal);
  if (unsettled !== undefined)
    throw problem(
      `the cluster did not settle within ${plan.recoveryBoundSeconds} s: ${unsettledText(unsettled)}`,
    );
}

async function untilServed(run: ActiveRun, restarted: NodeId): Promise<void> {
  const { recoveryBoundSeconds } = run.plan;
  const nodes = clientNodes(run.cluster.topology);
  let round = Math.max(0, nodes.indexOf(restarted));
  let failed: Entry | undefined;
  run.clients.renew();
  const isServed = await succeedsWithin(run, recoveryBoundSeconds, async () => {
    const completions = await performAt(run, nodes[round++ % nodes.length]!, run.trials('recover'));
    failed = completions.find((completion) => !isResponse(completion));
    return failed === undefined;
  });
  if (isServed) return;
  throw new TryoutProblem(
    `${recoveryBoundSeconds} s after the restart of ${restarted}, ${failed!.f} still failed: ${failed!.error}`,
    restartHint,
    restarted,
  );
}
