/**
 * crash-point: ends nodes just before or just after they write, sync, rename or remove a file. The
 * windows in which a crash does harm often last microseconds, so crashes at random moments miss
 * them. dsp's disk sees every such call, which makes this work for a server in any language.
 *
 * Which calls a server makes is known only once it runs. So unless a fault names its point, it
 * takes one of those that have been tried least often.
 */
import { z } from 'zod';
import { diskModelOption } from '../src/core/faults/disk-model.ts';
import { present } from '../src/core/data/present.ts';
import { usageError } from '../src/core/errors.ts';
import {
  type CrashKind,
  crashKindAt,
  crashKinds,
  type CrashPoint,
  crashPointName,
  crashPointsAround,
  describeCrashPoint,
  type CountedDiskCall,
  diskCallName,
  parseCrashPoint,
} from '../src/core/faults/crash-point.ts';
import { allKept } from '../src/core/faults/crash-state.ts';
import { harshestState, type StateChoice } from '../src/core/faults/point-states.ts';
import { roleOf } from '../src/core/model/topology.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import { type Random, seededRandom } from '../src/core/random.ts';
import type { CrashPoints } from '../src/core/seams/host-faults.ts';
import type { FaultReport, Nemesis } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { attemptAll } from './attempt.ts';
import { disksOf } from './clocks-and-disks.ts';
import { faultCycle } from './cycle.ts';
import { healingAfterApply } from './heal-after-apply.ts';
import { lineNote } from './line-notes.ts';
import { nodeStates } from './node-states.ts';
import { choice } from './options.ts';
import { untilPassed } from './passed-point.ts';
import { powerLoss } from './power-loss.ts';
import { crashPointsOf, type PointApproach, reachPoint, unreachedReport } from './reach-point.ts';
import { crashStateType, parsedString, pointFields, switchField } from './schema/common.ts';
import {
  asksForLeader,
  drawTargets,
  resolveTarget,
  type TargetedFault,
  targetNames,
  targetOption,
} from './targets.ts';

/** The fields of a `start`. */
export type CrashPointFault = TargetedFault &
  PointApproach & {
    /** The name of its point. Without one, `seed` chooses. */
    readonly at?: string;
    readonly seed?: string;
    /** By default, the one that suits the point. */
    readonly crash?: CrashKind;
    /** By default, a power loss draws its state. */
    readonly state?: StateChoice;
    /** Targets that do not reach the point lose power too, or they would repair the others. */
    readonly withReplicas?: boolean;
    /** One action leads to the point, so a state that it has not offered will not come. */
    readonly passesOnce?: boolean;
  };

const family = 'crash-point';
const phaseClauses = { start: 'during a start', stop: 'during a shutdown' };

export const crashPoint: Nemesis<CrashPointFault> = healingAfterApply({
  family,
  description: `kills nodes or cuts their power just before or after a write, sync, rename or removal of a file, and later restarts them (targets: ${targetNames.join(', ')})`,
  needs: ['nodes.kill', 'disks.lose-power', 'disks.crash-points'],
  isOnlyByName: true,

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
  options: {
    'crash-point.at': 'the points to draw from, such as after-rename:snap/*.tmp [all, in turn]',
    'crash-point.crash': `${crashKinds.join(' or ')} [kill around a write and after a rename or removal, and otherwise power-loss]`,
    ...diskModelOption,
    ...targetOption(family),
  },
  asksForLeader: (options) => asksForLeader(family, options),
  schema: {
    variants: (names) => [
      {
        ...pointFields(names),
        at: parsedString(
          'a point such as `after-rename:snap/*.tmp`',
          (name) => parseCrashPoint(name) !== undefined,
        )
          .optional()
          .describe('where the nodes crash'),
        crash: z.enum(crashKinds).optional().describe('by default, the one that suits the point'),
        state: z
          .strictObject({
            name: crashStateType().or(z.literal(harshestState)),
            except: z.array(z.string()).optional(),
            patienceMs: z.number().min(0).optional(),
          })
          .optional()
          .describe('the state that a power loss leaves'),
        withReplicas: switchField('targets that do not reach the point lose power too'),
        passesOnce: switchField('stops waiting once the nodes have passed the point'),
      },
    ],
  },
});

function checkedPointName(name: string): string {
  if (parseCrashPoint(name) !== undefined) return name;
  throw usageError(
    `option crash-point.at: ${name} is not a crash point`,
    'write before or after; write, sync, rename or unlink; and a file: before-sync:wal/*.wal; or after-line:KIND',
  );
}

/** How often the nodes together have made each call to their disks, in the order of the names. */
export async function diskCallsOf(
  cluster: Cluster,
  nodes: readonly NodeId[],
): Promise<ReadonlyMap<string, CountedDiskCall>> {
  const calls = await Promise.all(nodes.map((node) => crashPointsOf(cluster).calls(node)));
  const byName = [...Map.groupBy(calls.flat(), diskCallName)];
  return new Map(
    byName
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, same]) => {
        const count = same.reduce((sum, each) => sum + each.count, 0);
        const startCount = same.reduce((sum, each) => sum + each.startCount, 0);
        return [name, { ...same[0]!, count, startCount }] as const;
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
  const calls = (await diskCallsOf(cluster, nodes)).values();
  // A running server would not reach the points of its start again, nor most of its lines.
  const points = crashPointsAround(
    [...calls].filter(({ call, count }) => count > 0 && call !== 'line'),
  );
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
  fault: CrashPointFault,
): Promise<FaultReport<Readonly<Record<string, unknown>>>> {
  const { crash = crashKindAt(point), during } = fault;
  const countCalls = async (): Promise<number> =>
    (await diskCallsOf(cluster, targets)).get(diskCallName(point))?.count ?? 0;
  const reached = await reachPoint(
    cluster,
    targets,
    fault,
    (node) => crashPointsOf(cluster).crashAt(node, point, crash, fault.state),
    fault.passesOnce ? (signal) => untilPassed(countCalls, cluster.clock, signal) : undefined,
  );
  const note = await lineNote(cluster, point);
  const description = `${describeCrashPoint(point)}${note}${during ? `, ${phaseClauses[during]}` : ''}`;
  if (reached.results.size === 0 && reached.failures.length === 0)
    return unreachedReport(cluster, targets, fault, description);

  const reachedBy = [...reached.results.keys()];
  const results = [...reached.results.values()];
  const state = results[0]?.state;
  const losses = new Map(reached.results);
  const takesReplicas = fault.withReplicas === true && crash === 'power-loss' && state !== allKept;
  const replicas = takesReplicas ? replicasOf(cluster, reachedBy, targets) : [];
  const replicaFailures = await attemptAll(replicas, async (node) => {
    losses.set(node, await disksOf(cluster).losePower(node, state));
  });
  const failures = [...reached.failures, ...replicaFailures];
  const after = await nodeStates(cluster, during === 'stop' ? targets : [...losses.keys()]);
  const isInstalled =
    failures.length === 0 && losses.keys().every((node) => after[node] === 'dead');
  return {
    outcome: isInstalled ? 'installed' : 'indeterminate',
    evidence: {
      at: crashPointName(point),
      point: description,
      crash,
      reachedBy,
      reachedMsAgo: reached.elapsedMs(),
      ...present({ state, stateKeys: fault.state && results.flatMap(({ key }) => key ?? []) }),
      after,
      ...(crash === 'power-loss' && { struck: Object.fromEntries(losses) }),
      failures,
    },
  };
}

/** The other targets in the roles of the crashed nodes. */
function replicasOf(
  { topology }: Cluster,
  crashed: readonly NodeId[],
  targets: readonly NodeId[],
): NodeId[] {
  const roles = new Set(crashed.map((node) => roleOf(topology, node)));
  return targets.filter((node) => !crashed.includes(node) && roles.has(roleOf(topology, node)));
}
