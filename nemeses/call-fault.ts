/** Builds the nemeses that fail or hold a call to a node's disk. */
import { usageError } from '../src/core/errors.ts';
import {
  describeDiskCall,
  type DiskCall,
  diskCallName,
  type DiskCallName,
  parseDiskCall,
} from '../src/core/faults/crash-point.ts';
import type { FaultEvidence } from '../src/core/faults/evidence.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import { type Random, seededRandom } from '../src/core/random.ts';
import type { FaultVariant, NameTypes } from '../src/core/seams/fault-schema.ts';
import type { CallFaults } from '../src/core/seams/host-faults.ts';
import type { FaultReport, Nemesis } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { disksOf } from './clocks-and-disks.ts';
import { diskCallsOf } from './crash-point.ts';
import { faultCycle } from './cycle.ts';
import { healingAfterApply } from './heal-after-apply.ts';
import { lineNote } from './line-notes.ts';
import { nodeStates } from './node-states.ts';
import { type PointApproach, type Reached, unreachedReport } from './reach-point.ts';
import { parsedString, pointFields } from './schema/common.ts';
import {
  asksForLeader,
  drawTargets,
  resolveTarget,
  type TargetedFault,
  targetNames,
  targetOption,
} from './targets.ts';

/** The fields of a `start`. */
export type CallFault = TargetedFault &
  PointApproach & {
    /** The name of its call, such as `sync:wal/*.wal`. Without one, `seed` chooses. */
    readonly at?: string;
    readonly seed?: string;
  };

interface CallFaultKind<Fields> extends Pick<Nemesis, 'family' | 'description' | 'heal'> {
  readonly calls: readonly DiskCallName[];
  /** The types of `Fields`. */
  fields(names: NameTypes): Record<keyof Fields, FaultVariant[string]>;
  inject(
    cluster: Cluster,
    targets: readonly NodeId[],
    call: DiskCall,
    fault: CallFault & Fields,
  ): Promise<Reached<object>>;
}

const phaseNames = { start: ' during a start', stop: ' during a shutdown' };

export const callFaultsOf = (cluster: Cluster): CallFaults => disksOf(cluster).callFaults!;

export function callFaultNemesis<Fields>(kind: CallFaultKind<Fields>): Nemesis {
  const { family, calls } = kind;
  const option = `${family}.at`;
  /** For each cluster, how often each call has been tried. */
  const attempts = new WeakMap<CallFaults, Map<string, number>>();

  const isCall = (name: string): boolean =>
    calls.some((call) => call === parseDiskCall(name)?.call);
  const checkedName = (name: string): string => {
    if (isCall(name)) return name;
    const hint = `write one of ${calls.join(', ')}, and a file: sync:wal/*.wal`;
    throw usageError(`option ${option}: ${name} is not a call`, hint);
  };

  const leastTried = async (
    cluster: Cluster,
    nodes: readonly NodeId[],
    random: Random,
  ): Promise<DiskCall | undefined> => {
    const made = [...(await diskCallsOf(cluster, nodes)).values()].filter(
      ({ call, count }) => count > 0 && call !== 'line',
    );
    const tried = attempts.get(callFaultsOf(cluster)) ?? new Map<string, number>();
    attempts.set(callFaultsOf(cluster), tried);
    const timesOf = (call: DiskCall): number => tried.get(diskCallName(call)) ?? 0;
    const [call] = random.shuffle(made).toSorted((a, b) => timesOf(a) - timesOf(b));
    if (call !== undefined) tried.set(diskCallName(call), timesOf(call) + 1);
    return call;
  };

  return healingAfterApply({
    family,
    description: `${kind.description} (targets: ${targetNames.join(', ')})`,
    needs: ['nodes.kill', 'disks.lose-power', 'disks.crash-points'],
    schema: {
      variants: (names) => [
        {
          ...pointFields(names),
          at: parsedString('a call such as `sync:wal/*.wal`', isCall)
            .optional()
            .describe('the call that is hit'),
          ...kind.fields(names),
        },
      ],
    },
    isOnlyByName: true,
    options: {
      [option]: 'the calls to draw from, such as sync:wal/*.wal [all, in turn]',
      ...targetOption(family),
    },
    asksForLeader: (options) => asksForLeader(family, options),
    generator(context) {
      const { random, stability, options, leaderFirst } = context;
      const names = options[option]?.split(',').map(checkedName);
      const drawTarget = drawTargets(family, options, context, { needsData: true, leaderFirst });
      const draw = (drawn: Random, isFirst: boolean): CallFault => ({
        ...drawTarget(drawn, isFirst),
        ...(names
          ? { at: drawn.fork('at').pick(names) }
          : { seed: String(drawn.fork('seed').integer(0, 2 ** 30)) }),
      });
      return faultCycle({ random, stability, draw });
    },
    async apply({ value }, cluster) {
      const fault = value as CallFault & Fields;
      const { targets, evidence } = await resolveTarget(fault, cluster);
      const call =
        fault.at === undefined
          ? await leastTried(cluster, targets, seededRandom(fault.seed ?? ''))
          : parseDiskCall(fault.at);
      if (call === undefined)
        return { outcome: 'skipped', evidence: { why: 'its nodes have not used any file' } };
      const reached = await kind.inject(cluster, targets, call, fault);
      const report = await reportOf(cluster, targets, { call, fault }, reached);
      return { ...report, evidence: { ...evidence, ...report.evidence } };
    },
    heal: (cluster, clients) => kind.heal(cluster, clients),
  });
}

async function reportOf(
  cluster: Cluster,
  targets: readonly NodeId[],
  { call, fault }: { readonly call: DiskCall; readonly fault: CallFault },
  { results, failures, elapsedMs }: Reached<object>,
): Promise<FaultReport<FaultEvidence>> {
  const { during } = fault;
  const note = await lineNote(cluster, call);
  const description = `${describeDiskCall(call)}${note}${during ? phaseNames[during] : ''}`;
  if (results.size === 0 && failures.length === 0)
    return unreachedReport(cluster, targets, fault, `at ${description}`);
  const reachedBy = [...results.keys()];
  return {
    outcome: failures.length === 0 ? 'installed' : 'indeterminate',
    evidence: {
      at: diskCallName(call),
      call: description,
      reachedBy,
      after: await nodeStates(cluster, during ? targets : reachedBy),
      reachedMsAgo: elapsedMs(),
      diskCalls: Object.fromEntries(results),
      failures,
    },
  };
}
