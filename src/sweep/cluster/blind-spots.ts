/** Lists what a whole sweep does not test, although no step was left out for it. */
import { statSync } from 'node:fs';
import { workloads } from '../../../workloads/registry.ts';
import { diskModelOf } from '../../core/faults/disk-model.ts';
import { usesEnv } from '../../core/model/roles.ts';
import { snapshotInstalled } from '../../core/model/system-events.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { bindCalls } from '../../run/clients/session-calls.ts';
import { sweepWorkloads } from '../../run/plan/sweep-settings.ts';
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
  readonly powerLossGaps?: readonly string[] | undefined;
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
  if (
    calm.powerLossGaps?.length &&
    whyNotInjectable('power-loss', undefined, cluster) === undefined
  )
    spots.push(untriedStep('reboot', 'a real reboot', calm.powerLossGaps.join('; ')));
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
  spots.push(...untestedCalls(cluster));
  if (whyNotInjectable('power-loss', undefined, cluster) === undefined) {
    spots.push(...lossesOfOtherModels(cluster), ...copiedFolders(cluster));
    const badDisks = untriedStep('bad-disks', 'bad disks', 'a node may refuse to run on one');
    const untried = ['disk-damage', 'disk-error', 'disk-full'].filter((name) =>
      resolved.nemeses.every(({ family }) => family !== name),
    );
    const fault = untried.join() === 'disk-full' ? 'full disks' : badDisks.fault;
    if (untried.length > 0)
      spots.push({ ...badDisks, fault, flags: `--nemesis ${untried.join()}` });
  }
  return spots;
}

/** A mounted folder of the project usually holds code or settings, but may hold data. */
function copiedFolders({ resolved, topology }: SweptSystem): UntriedSteps {
  const paths = topology.roles
    .flatMap(({ name, nodes }) => resolved.system.roles[name]?.mounts?.(nodes[0]!) ?? [])
    .filter(
      ({ content, isShared, source }) =>
        content === 'copy' &&
        isShared &&
        statSync(source, { throwIfNoEntry: false })?.isDirectory(),
    )
    .map((mount) => mount.paths.at(-1));
  const why =
    'existing folders of the project are copied; if a node keeps data there, mount a named volume';
  return paths.length === 0
    ? []
    : [untriedStep('copied-folders', `disk faults in ${[...new Set(paths)].join(', ')}`, why)];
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
function untestedCalls({ plan, resolved: { system, workload } }: SweptSystem): UntriedSteps {
  const callsOf = (each: Workload): string[] => Object.keys(bindCalls(each, system)?.calls ?? {});
  const further = plan.options[sweepWorkloads]?.split(',') ?? [];
  const made = new Set(
    [
      workload,
      ...Object.values<Workload>(workloads).filter(({ name }) => further.includes(name)),
    ].flatMap(callsOf),
  );
  const untested = system.offers.filter((call) => !made.has(call));
  const countIn = (each: Workload): number =>
    callsOf(each).filter((call) => untested.includes(call)).length;
  const [best] = Object.values<Workload>(workloads).toSorted((a, b) => countIn(b) - countIn(a));
  if (countIn(best!) === 0) return [];
  const why = `the workload ${workload.name} does not make them; try --workload ${best!.name}`;
  return [untriedStep('other-workloads', `the calls ${untested.join(', ')}`, why)];
}
