/**
 * Restarts nodes for an exploration: the service's instances, to clear what they hold in memory,
 * a node that a trial kills, and any node that has crashed. The history does not record these
 * restarts as faults.
 */
import { messageOf } from '../../../core/errors.ts';
import { coveredByPolicy } from '../../../core/model/explore.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { roleAt } from '../../../core/model/roles.ts';
import { faultNodes, roleOf } from '../../../core/model/topology.ts';
import { isDatabase } from '../../../wire/database-addresses.ts';
import type { ExploreContext } from '../context.ts';
import type { KillAndRestart } from '../scheduler/pending-kill.ts';
import { Unexplorable } from '../seams.ts';
import type { RunContext } from '../../../run/phases/run-context.ts';
import { settle } from '../../../run/phases/settle.ts';
import { untilRestarted } from '../../../run/phases/slow-starts.ts';
import { isStore } from './refusals.ts';

export interface Restarts extends Pick<
  ExploreContext,
  'restart' | 'takeCrash' | 'killable' | 'workers'
> {
  readonly killAndRestart: KillAndRestart;
}

export function restartsOf({ plan, resolved: { system }, cluster, signal }: RunContext): Restarts {
  const { nodes, topology, clock } = cluster;
  /** The nodes that have crashed and are not yet restarted, each with a description of its exit. */
  const crashes = new Map<NodeId, string>();
  // The listener is first called for the exits that happened while the cluster started.
  let isFromStartup = true;
  nodes.onUnexpectedExit((node, exitStatus, error, outcome) => {
    // It is not a crash if a job finishes, a periodic node exits, or a node was restarted during
    // startup.
    if (outcome === 'finished' || nodes.supervision?.isPeriodic(node)) return;
    if (isFromStartup && outcome === 'restarted') return;
    const policy = outcome === 'restarted' ? coveredByPolicy : '';
    crashes.set(node, `${node} exited with ${exitStatus}${error ? `: ${error}` : ''}${policy}`);
  });
  isFromStartup = false;

  // Kills and starts the nodes, and waits until the cluster is ready.
  const restart = async (
    targets: readonly NodeId[],
    onKilled?: () => Promise<void>,
  ): Promise<void> => {
    await Promise.all(targets.map((node) => nodes.kill(node)));
    await onKilled?.();
    const starts = await Promise.allSettled(targets.map((node) => nodes.restart(node)));
    const failed = starts.find((start) => start.status === 'rejected');
    if (failed) throw new Unexplorable('not-restarted', messageOf(failed.reason));
    const boundSeconds = Math.max(plan.readyTimeoutMs / 1000, plan.recoveryBoundSeconds);
    // `settle` resolves to undefined once the cluster is ready. If it is not, a node's restart
    // policy may be starting it again, so wait for that and check once more.
    if ((await settle(cluster, system, boundSeconds, signal)) === undefined) return;
    await untilRestarted(nodes, clock, signal);
    const unsettled = await settle(cluster, system, 0, signal);
    if (unsettled === undefined) return;
    const notReady = unsettled.silent.join(', ') || system.name;
    throw new Unexplorable('not-restarted', `${notReady} did not become ready after a restart`);
  };
  const isStateless = (node: NodeId): boolean => {
    const role = roleAt({ system, topology }, node);
    const { faults, servesClients } = topology.roles.find((each) => each.nodes.includes(node))!;
    // A role that is excluded from faults is not restarted either, unless it serves clients. It may
    // be a mock that holds what `setUp` has created.
    return (faults || servesClients) && !isDatabase(role) && !isStore(role);
  };
  const hasPort = (node: NodeId): boolean => roleOf(topology, node)!.listens;
  const killable = faultNodes(topology).filter(isStateless);
  return {
    killable,
    workers: killable.filter((node) => !hasPort(node)),
    async killAndRestart(node, onKilled) {
      await restart([node], onKilled);
      return hasPort(node);
    },
    restart: () => restart(nodes.ids.filter(isStateless)),
    // Restarts all crashed nodes, including any that crash meanwhile, and describes the first
    // crash.
    async takeCrash() {
      const [first] = crashes.values();
      while (crashes.size > 0) {
        const crashed = [...crashes.keys()];
        await restart(crashed);
        for (const node of crashed) crashes.delete(node);
      }
      return first;
    },
  };
}
