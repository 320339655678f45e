/** Lists what a whole sweep does not test, although no step was left out for it. */
import { workloads } from '../../../workloads/registry.ts';
import { diskModelOf } from '../../core/faults/disk-model.ts';
import { usesEnv } from '../../core/model/roles.ts';
import { snapshotInstalled } from '../../core/model/system-events.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { bindCalls } from '../../run/clients/session-calls.ts';
import type { ResolvedPlan } from '../../run/plan/resolved-plan.ts';
import { whyNotInjectable } from '../planner/obstacles.ts';
import type { SweptSystem } from '../planner/system.ts';
import { untriedStep, type UntriedSteps } from '../step-spec.ts';
import { whyRunningNodesStayLinked } from './needed-partition.ts';

/** What the calm step has shown. */
export interface CalmFacts {
  readonly hasDiskCalls: boolean;
  /** A follower will catch up, and nothing shows whether it needs a snapshot for that. */
  readonly mayMissSnapshots: boolean;
  readonly canAudit: boolean;
}

export function blindSpotsOfCalm(cluster: SweptSystem, calm: CalmFacts): UntriedSteps {
  const { resolved } = cluster;
  const spots: UntriedSteps[number][] = [];
  if (!calm.canAudit) {
    const why = `the workload ${resolved.workload.name} has no read for that`;
    spots.push(untriedStep('audit', 'reads of old keys after each step', why));
  }
  if (resolved.sweep!.only !== undefined) return spots;
  const whyNoPoints =
    whyNotInjectable('crash-point', undefined, cluster) ??
    (calm.hasDiskCalls ? undefined : 'no node changed its data folder');
  if (whyNoPoints !== undefined)
    spots.push(untriedStep('crash-point', 'crash points', whyNoPoints));
  if (calm.mayMissSnapshots) {
    const why = `dsp does not observe an event ${snapshotInstalled}, so a follower may never have needed one`;
    spots.push(untriedStep('snapshot', 'snapshots', why));
  }
  return spots;
}

export function blindSpots(cluster: SweptSystem): UntriedSteps {
  const { resolved } = cluster;
  const spots: UntriedSteps[number][] = [];
  if (cluster.topology.roles.some(({ external, nodes }) => external && nodes.length > 1))
    spots.push(untriedStep('partition', "dsp's own partitions", whyRunningNodesStayLinked));
  spots.push(...untestedCalls(resolved));
  if (whyNotInjectable('power-loss', undefined, cluster) === undefined) {
    spots.push(...lossesOfOtherModels(cluster));
    const badDisks = untriedStep('bad-disks', 'bad disks', 'a node may refuse to run on one');
    const untried = ['disk-damage', 'disk-error', 'disk-full'].filter((name) =>
      resolved.nemeses.every(({ family }) => family !== name),
    );
    const fault = untried.length === 1 ? 'full disks' : badDisks.fault;
    spots.push({ ...badDisks, fault, flags: `--nemesis ${untried.join()}` });
  }
  return spots;
}

/** The demo programs' files have a model that no option changes. */
function lossesOfOtherModels({ plan, resolved }: SweptSystem): UntriedSteps {
  if (usesEnv(resolved.system)) return [];
  const posix = {
    ...untriedStep('posix-disk', 'losses that only POSIX allows', 'ext4 and XFS do not cause them'),
    flags: '--nemesis sweep --option disk.model=posix',
  };
  const why = 'ext4 or XFS can leave them, but disk.model is ordered';
  const unordered = {
    ...untriedStep('unordered-disk', 'zeros, holes and reordered writes', why),
    flags: '--nemesis sweep --option disk.model=linux',
  };
  return { posix: [], linux: [posix], ordered: [unordered, posix] }[diskModelOf(plan.options)];
}

/** Names the built-in workload that makes the most calls that this run's workload does not. */
function untestedCalls({ system, workload }: ResolvedPlan): UntriedSteps {
  const callsOf = (each: Workload): string[] => Object.keys(bindCalls(each, system)?.calls ?? {});
  const made = callsOf(workload);
  const untested = system.offers.filter((call) => !made.includes(call));
  const countIn = (each: Workload): number =>
    callsOf(each).filter((call) => untested.includes(call)).length;
  const [best] = Object.values<Workload>(workloads).toSorted((a, b) => countIn(b) - countIn(a));
  if (countIn(best!) === 0) return [];
  const why = `the workload ${workload.name} does not make them; try --workload ${best!.name}`;
  return [untriedStep('other-workloads', `the calls ${untested.join(', ')}`, why)];
}
