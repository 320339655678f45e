/** What the steps that damage disks know about their run, besides what all steps do. */
import { operationKindOf } from '../../../../checkers/availability/kinds.ts';
import { isClient, type Key } from '../../../core/history/entry.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { SweepDepth } from '../../../core/model/sweep.ts';
import type { FileKinds } from '../../../core/seams/host-faults.ts';
import type { ActiveRun } from '../../../run/phases/active-run.ts';

export interface DamageEnvironment {
  readonly depth: SweepDepth;
  readonly fileKinds: Pick<FileKinds, 'list' | 'hasCopy'> | undefined;
  /** The ids of the steps that have damaged a file of this cluster in the first round. */
  readonly earlySteps: Set<string>;
  isDead(node: NodeId): Promise<boolean>;
  /** The keys of the load, the oldest first; none if it never makes the workload's `readOf`. */
  readableKeys(): readonly Key[];
}

export function damageEnvironmentOf(run: ActiveRun): DamageEnvironment {
  const { cluster, resolved, observations, listeners } = run;
  const read = resolved.workload.readOf?.(0);
  let hasRead = false;
  if (read !== undefined)
    listeners.add((entry) => {
      hasRead ||= isClient(entry.process) && operationKindOf(entry) === operationKindOf(read);
    });
  return {
    depth: resolved.sweep!.depth,
    fileKinds: cluster.disks?.fileKinds,
    earlySteps: new Set(),
    isDead: async (node) => (await cluster.nodes.state(node)) === 'dead',
    readableKeys: () => (hasRead ? observations.keys() : []),
  };
}
