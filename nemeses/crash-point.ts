/**
 * crash-point: ends nodes just before or just after they write, sync, rename or remove a file. The
 * windows in which a crash does harm often last microseconds, so crashes at random moments miss
 * them. dsp's disk sees every such call, which makes this work for a server in any language.
 *
 * Which calls a server makes is known only once it runs. So unless a fault names its point, it
 * takes one of those that have been tried least often.
 */
import { usageError } from '../src/core/errors.ts';
import {
  type CrashKind,
  crashKindAt,
  crashKinds,
  type CrashPoint,
  crashPointName,
  crashPointsAround,
  describeCrashPoint,
  type DiskCall,
  diskCallName,
  parseCrashPoint,
} from '../src/core/faults/crash-point.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import { type Random, seededRandom } from '../src/core/random.ts';
import type { CrashPoints } from '../src/core/seams/host-faults.ts';
import type { FaultReport, Nemesis } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { nsPerMs, sleep } from '../src/core/time.ts';
import { attemptAll } from './attempt.ts';
import { disksOf } from './clocks-and-disks.ts';
import { faultCycle } from './cycle.ts';
import { healingAfterApply } from './heal-after-apply.ts';
import { choice } from './options.ts';
import { powerLoss } from './power-loss.ts';
import {
  asksForLeader,
  drawTargets,
  resolveTarget,
  type TargetedFault,
  targetNames,
  targetOption,
} from './targets.ts';

/** The fields of a `start`. */
export type CrashPointFault = TargetedFault & {
  /** The name of its point. Without one, `seed` chooses. */
  readonly at?: string;
  readonly seed?: string;
  /** By default, the one that suits the point. */
  readonly crash?: CrashKind;
  /** The length of the action that leads to the point, by which the time limit grows. */
  readonly actionMs?: number;
};

const family = 'crash-point';
/** How long the targets may take to reach the point. */
const waitMsMax = 5000;
/** Once one target has crashed, the others get this long to reach the point too. */
const othersMsMax = 100;

export const crashPoint: Nemesis = healingAfterApply({
  family,
  description: `kills nodes or cuts their power just before or after a write, sync, rename or removal of a file, and later restarts them (targets: ${targetNames.join(', ')})`,
  needs: ['nodes.kill', 'disks.lose-power', 'disks.crash-points'],
  isOnlyByName: true,
  options: {
    'crash-point.at': 'the points to draw from, such as after-rename:snap/*.tmp [all, in turn]',
    'crash-point.crash': `${crashKinds.join(' or ')} [kill around a write and after a rename or removal, and otherwise power-loss]`,
    ...targetOption(family),
  },
  asksForLeader: (options) => asksForLeader(family, options),

  generator(context) {
    const { random, stability, options } = context;
    const points = options['crash-point.at']?.split(',').map(checkedPointName);
    const crashes =
      'crash-point.crash' in options ? choice(options, 'crash-point.crash', crashKinds) : undefined;
    const drawTarget = drawTargets(family, options, context, { needsData: true });
    const draw = (drawn: Random): CrashPointFault => ({
      ...drawTarget(drawn),
      ...(points
        ? { at: drawn.fork('at').pick(points) }
        : { seed: String(drawn.fork('seed').integer(0, 2 ** 30)) }),
      ...(crashes && { crash: drawn.fork('crash').pick(crashes) }),
    });
    return faultCycle({ random, stability, draw });
  },

  async apply({ value }, cluster) {
    const fault = value as CrashPointFault;
    const { targets, evidence } = await resolveTarget(fault, cluster);
    const point =
      fault.at === undefined
        ? await leastTriedPoint(cluster, targets, seededRandom(fault.seed ?? ''))
        : parseCrashPoint(fault.at);
    if (point === undefined)
      return { outcome: 'skipped', evidence: { why: 'its nodes have not changed any file' } };
    const report = await crashAll(cluster, targets, point, fault);
    return { ...report, evidence: { ...evidence, ...report.evidence } };
  },

  // Restarts every dead node.
  heal: (cluster) => powerLoss.heal(cluster),
});

function checkedPointName(name: string): string {
  if (parseCrashPoint(name) !== undefined) return name;
  throw usageError(
    `option crash-point.at: ${name} is not a crash point`,
    'write before or after; write, sync, rename or unlink; and a file: before-sync:wal/*.wal',
  );
}

const crashPointsOf = (cluster: Cluster): CrashPoints => disksOf(cluster).crashPoints!;

/** How often the nodes together have made each call to their disks, in the order of the names. */
export async function diskCallsOf(
  cluster: Cluster,
  nodes: readonly NodeId[],
): Promise<ReadonlyMap<string, DiskCall & { readonly count: number }>> {
  const calls = await Promise.all(nodes.map((node) => crashPointsOf(cluster).calls(node)));
  const byName = [...Map.groupBy(calls.flat(), diskCallName)];
  return new Map(
    byName
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, same]) => {
        const count = same.reduce((sum, each) => sum + each.count, 0);
        return [name, { ...same[0]!, count }] as const;
      }),
  );
}

/** For each cluster, how often each point has been tried. */
const attempts = new WeakMap<CrashPoints, Map<string, number>>();

async function leastTriedPoint(
  cluster: Cluster,
  nodes: readonly NodeId[],
  random: Random,
): Promise<CrashPoint | undefined> {
  const points = crashPointsAround([...(await diskCallsOf(cluster, nodes)).values()]);
  const tried = attempts.get(crashPointsOf(cluster)) ?? new Map<string, number>();
  attempts.set(crashPointsOf(cluster), tried);
  const timesOf = (point: CrashPoint): number => tried.get(crashPointName(point)) ?? 0;
  const [point] = random.shuffle(points).toSorted((a, b) => timesOf(a) - timesOf(b));
  if (point !== undefined) tried.set(crashPointName(point), timesOf(point) + 1);
  return point;
}

/** Crashes each target that reaches the point in time, and verifies that it is dead. */
async function crashAll(
  cluster: Cluster,
  targets: readonly NodeId[],
  point: CrashPoint,
  { crash = crashKindAt(point), actionMs = 0 }: CrashPointFault,
): Promise<FaultReport<Readonly<Record<string, unknown>>>> {
  const { clock, nodes } = cluster;
  const crashPoints = crashPointsOf(cluster);
  const losses: Record<string, object> = {};
  const firstCrash = new AbortController();
  const crashing = attemptAll(targets, async (node) => {
    const loss = await crashPoints.crashAt(node, point, crash);
    if (loss === undefined) return;
    losses[node] = loss;
    firstCrash.abort();
  });
  await sleep(clock, (waitMsMax + actionMs) * nsPerMs, firstCrash.signal).catch(() => {});
  if (Object.keys(losses).length < targets.length) await sleep(clock, othersMsMax * nsPerMs);
  const cancelFailures = await attemptAll(targets, (node) => crashPoints.cancel(node));
  const failures = [...cancelFailures, ...(await crashing)];

  const crashed = targets.filter((node) => node in losses);
  const description = describeCrashPoint(point);
  if (crashed.length === 0 && failures.length === 0)
    return { outcome: 'skipped', evidence: { why: `no node reached the point ${description}` } };
  const states = await Promise.all(crashed.map((node) => nodes.state(node)));
  const after = Object.fromEntries(crashed.map((node, i) => [node, states[i]]));
  const isInstalled = failures.length === 0 && states.every((state) => state === 'dead');
  return {
    outcome: isInstalled ? 'installed' : 'indeterminate',
    evidence: {
      at: crashPointName(point),
      point: description,
      crash,
      after,
      ...(crash === 'power-loss' && { struck: losses }),
      failures,
    },
  };
}
