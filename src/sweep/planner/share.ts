/** Selects one shard's part of a cluster's sweep. */
import type { Plan } from '../../core/model/plan.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { type Shard, shardOf, type ShardSteps } from '../../core/model/shard.ts';
import { budgetOfOrigin, type PointOrigin } from '../steps/points/budgets.ts';
import { stepNameOf } from './names.ts';
import {
  assumedCluster,
  learnsCrashPoints,
  plannedSteps,
  type SweptCluster,
} from './plan-steps.ts';
import { type ClusterStep, occasions, showsCrashPoints } from './step.ts';
import { firstStart, namesFirstStart } from '../../run/sweeps/first-start-marks.ts';
import type { ResolvedPlan } from '../../run/plan/resolved-plan.ts';
import { stormSecondsOf } from '../../run/plan/sweep-settings.ts';
import { bundleOf, bundleOfOrigin } from './bundles.ts';
import { divideWork, type BundleOwner, type WorkEstimate } from '../../run/shards/division.ts';
import { estimatedSeconds } from './step-seconds.ts';

/** `--depth all` has no budget. It takes about this many times as long as `reduced`. */
const allDepthFactor = 20;
const firstStartSeconds = { first: 6, reduced: 18, all: 18 * allDepthFactor };
/** Many actions change no file, and then have few points. A catch-up waits for snapshots. */
const secondsPerBudget: Partial<Record<string, number>> = { action: 0.6, 'catch-up': 1.5 };

/** Undefined for a whole sweep. */
export function clusterShareOf(plan: Plan, resolved: ResolvedPlan): ClusterShare | undefined {
  const shard = shardOf(plan);
  return shard && new ClusterShare(assumedCluster(plan, resolved), shard);
}

export class ClusterShare {
  readonly #assumed: SweptCluster;
  readonly #index: number;
  readonly #ownerOf: BundleOwner;

  /** `assumed` must follow from the plan alone. */
  constructor(assumed: SweptCluster, shard: Shard) {
    this.#assumed = assumed;
    this.#index = shard.index;
    const likely = [...workOfSteps(assumed), ...workOfPoints(assumed)];
    const withAllTraffic = workOfSteps({ ...assumed, used: assumed.topology.links });
    this.#ownerOf = divideWork([likely, withAllTraffic], shard.of);
  }

  get hasFirstStart(): boolean {
    return this.#has(firstStart);
  }

  hasPointsOf(origin: PointOrigin): boolean {
    return this.#has(bundleOfOrigin(origin, this.#assumed.plan));
  }

  /**
   * The shard's own steps, and two kinds that it repeats for what they measure. `kill:leader` shows
   * how long an election takes, which later faults must outlast. `kill:all` shows the calls of an
   * ordinary start, which would else count as those of each recovery.
   */
  stepsToRun(planned: readonly ClusterStep[]): ClusterStep[] {
    const hasPoints = originsIn(this.#assumed, planned).some((origin) => this.hasPointsOf(origin));
    const lastOwn = planned.findLastIndex((step) => this.#owns(step));
    return planned.filter((step, index) => {
      if (this.#owns(step)) return true;
      if (step.fault !== 'kill') return false;
      if (step.target === 'leader') return hasPoints || index < lastOwn;
      return step.target === 'all' && hasPoints;
    });
  }

  divided(planned: readonly ClusterStep[]): ShardSteps {
    const idOf = (step: ClusterStep): string => stepNameOf(step, this.#assumed.plan).id;
    return {
      own: planned.filter((step) => this.#owns(step)).map(idOf),
      elsewhere: planned.filter((step) => !this.#owns(step)).map(idOf),
    };
  }

  #owns(step: ClusterStep): boolean {
    return this.#has(bundleOf(step, this.#assumed.plan));
  }

  #has(bundle: string): boolean {
    return this.#ownerOf(bundle) === this.#index;
  }
}

function workOfSteps(cluster: SweptCluster): WorkEstimate[] {
  const { plan } = cluster;
  const stormSeconds = stormSecondsOf(plan.options, traitsOf(plan.runtime).isVirtual);
  return plannedSteps(cluster).steps.map((step) => ({
    bundle: bundleOf(step, plan),
    seconds: estimatedSeconds(step, stormSeconds),
  }));
}

function workOfPoints(cluster: SweptCluster): WorkEstimate[] {
  const { depth, only } = cluster.resolved.sweep!;
  const work = originsIn(cluster, plannedSteps(cluster).steps).map((origin) => {
    const budget =
      depth === 'all'
        ? allDepthFactor * budgetOfOrigin(origin, 'reduced')
        : budgetOfOrigin(origin, depth);
    const kind = typeof origin === 'string' ? origin : origin.fault;
    return {
      bundle: bundleOfOrigin(origin, cluster.plan),
      seconds: budget * (secondsPerBudget[kind] ?? 1),
    };
  });
  if (only?.some(namesFirstStart) ?? learnsCrashPoints(cluster))
    work.push({ bundle: firstStart, seconds: firstStartSeconds[depth] });
  return work;
}

const originsIn = (cluster: SweptCluster, steps: readonly ClusterStep[]): PointOrigin[] =>
  learnsCrashPoints(cluster) ? ['load', ...occasions, ...steps.filter(showsCrashPoints)] : [];
