/** Learns the crash points of a cluster from what its nodes do to their disks during a sweep. */
import { diskCallsOf } from '../../../../nemeses/crash-point.ts';
import { crashPointsAround, type DiskCall } from '../../../core/faults/crash-point.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { Cluster } from '../../../core/seams/runtime.ts';
import {
  type SelectedSteps,
  selectRunnable,
  type SweptCluster,
  untriedStep,
} from './plan-steps.ts';
import type { ClusterStep } from './step.ts';
import { crashStep } from './triggers.ts';

/** The most calls of one trigger that get steps, two each. A database may have hundreds. */
const callsMax = 12;

export class CrashPointSteps {
  readonly #cluster: Cluster;
  /** The names of the calls that have steps already. */
  readonly #known = new Set<string>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Runs `work`, and returns the calls that the nodes made meanwhile and that are new. */
  async newCallsDuring(nodes: readonly NodeId[], work: () => Promise<void>): Promise<DiskCall[]> {
    const before = await diskCallsOf(this.#cluster, nodes);
    await work();
    const after = await diskCallsOf(this.#cluster, nodes);
    const added = [...after].filter(
      ([name, { count }]) => !this.#known.has(name) && count > (before.get(name)?.count ?? 0),
    );
    for (const [name] of added) this.#known.add(name);
    return added.map(([, call]) => call);
  }
}

/** The steps for these calls. `source` is the step in which they were seen, unless it was calm. */
export function stepsForCalls(
  calls: readonly DiskCall[],
  swept: SweptCluster,
  source?: ClusterStep,
): SelectedSteps {
  // Changes of names and syncs come first, because most protocols of recovery rest on them.
  const ranked = calls.toSorted((a, b) => Number(a.call === 'write') - Number(b.call === 'write'));
  const points = crashPointsAround(ranked.slice(0, callsMax));
  const { steps, notTried } = selectRunnable(
    points.map((point) => crashStep(point, source)),
    swept,
  );
  const left = 2 * Math.max(0, calls.length - callsMax);
  if (left === 0) return { steps, notTried };
  const more = untriedStep(
    'crash-point',
    `${left} more crash points`,
    'a sweep would take too long',
  );
  return { steps, notTried: [...notTried, { ...more, flags: '--nemesis crash-point' }] };
}
