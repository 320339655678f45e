/** Learns the crash points of a cluster from what its nodes do to their disks during a sweep. */
import { diskCallsOf } from '../../../../nemeses/crash-point.ts';
import { crashPointsAround, type DiskCall } from '../../../core/faults/crash-point.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { Cluster } from '../../../core/seams/runtime.ts';
import { pointStep } from './catalogue.ts';
import {
  type SelectedSteps,
  selectRunnable,
  type SweptCluster,
  untriedStep,
  type UntriedSteps,
} from './plan-steps.ts';
import type { ClusterStep } from './step.ts';

/** The most calls of one trigger that get steps, two each. A database may have hundreds. */
const callsMax = 12;

export class CrashPointSteps {
  readonly #cluster: Cluster;
  /** The names of the calls that have steps already. */
  readonly #known = new Set<string>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /**
   * Runs `work`, and returns the calls that the nodes made meanwhile and that are new. With
   * `confirms`, they must recur in a second run, which those of a server's timers rarely do.
   */
  async newCallsDuring(
    nodes: readonly NodeId[],
    work: () => Promise<void>,
    confirms = false,
  ): Promise<DiskCall[]> {
    const first = await this.#unknownCallsDuring(nodes, work);
    const calls = confirms && first.size > 0 ? await this.#unknownCallsDuring(nodes, work) : first;
    const added = [...calls].filter(([name]) => first.has(name));
    for (const [name] of added) this.#known.add(name);
    return added.map(([, call]) => call);
  }

  /** The crash points that no step can reach: the nodes' other calls, and uncounted ones. */
  async leftOut(nodes: readonly NodeId[]): Promise<UntriedSteps> {
    const names = [...(await diskCallsOf(this.#cluster, nodes)).keys()];
    const others = names.filter((name) => !this.#known.has(name));
    const unseen = untriedStep(
      'mapped-writes',
      'crash points during startup, and of writes through mmap',
      'dsp does not count these calls',
    );
    if (others.length === 0) return [unseen];
    const examples = others.slice(0, 2).join(' and ');
    const why = `they came only with restarts, timers or rare events, such as ${examples}`;
    return [untriedStep('other-calls', `${2 * others.length} other crash points`, why), unseen];
  }

  async #unknownCallsDuring(
    nodes: readonly NodeId[],
    work: () => Promise<void>,
  ): Promise<ReadonlyMap<string, DiskCall>> {
    const before = await diskCallsOf(this.#cluster, nodes);
    await work();
    const after = await diskCallsOf(this.#cluster, nodes);
    return new Map(
      [...after].filter(
        ([name, { count }]) => !this.#known.has(name) && count > (before.get(name)?.count ?? 0),
      ),
    );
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
    points.map((point) => pointStep({ way: 'crash', point, source })),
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
