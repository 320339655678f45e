/**
 * The steps of a cluster's sweep for one role, in their order. Crashes come first, because they are
 * quick and lose data most often.
 */
import {
  isForLeader,
  partitionShapeNames,
  partitionShapes,
} from '../../../../nemeses/partition-shapes.ts';
import type { NemesisName } from '../../../../nemeses/registry.ts';
import { isReplicated } from '../../../../nemeses/roles.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import {
  cutShape,
  cutSuccessiveLeaders,
  degradeLinks,
  killDuringCatchUp,
  lagFollower,
} from './link-faults.ts';
import {
  type CrashFamily,
  crashNodes,
  crashOnSlowDisks,
  jumpClock,
  killNewLeader,
  type NodeTarget,
  pauseNodes,
  restartNodes,
} from './node-faults.ts';
import type { ClusterStep, StepControls, Trigger } from './step.ts';
import { runTrigger } from './triggers.ts';

/** The nemeses that these steps and those of crash points use. */
export const clusterFamilies: readonly NemesisName[] = [
  'kill',
  'power-loss',
  'pause',
  'restart',
  'slow-disk',
  'clock',
  'partition',
  'succession',
  'slow-link',
  'flaky-link',
  'crash-point',
];

const crashFamilies: readonly CrashFamily[] = ['kill', 'power-loss'];

/** `hasRoles` says that the system has roles, so that ids and rows must name this one. */
export function stepsOfRole(role: RoleNodes, hasRoles: boolean): ClusterStep[] {
  const names = hasRoles ? [role.name] : [];
  /** A step in a table whose rows are targets, and whose columns are faults. */
  const stepOf: StepOf = (group, fault, target, families, run) => ({
    step: {
      id: [fault, ...names, target].join(':'),
      fault,
      target: [...names, target].join(' '),
      group,
    },
    families,
    role,
    needsLeader: target === 'leader',
    run,
  });
  const hasPeerLinks = role.hasPeers && role.nodes.length > 1 && role.external !== true;
  return [
    ...nodeSteps(role, stepOf),
    ...(hasPeerLinks ? partitionSteps(role, names) : []),
    ...(hasPeerLinks && isReplicated(role) ? replicationSteps(role, stepOf) : []),
    ...(hasPeerLinks ? linkSteps(role, 'peers', stepOf) : []),
    ...(role.servesClients ? linkSteps(role, 'clients', stepOf) : []),
  ];
}

type StepOf = (
  group: string,
  fault: string,
  target: string,
  families: readonly NemesisName[],
  run: (controls: StepControls) => Promise<void>,
) => ClusterStep;

const withCrash = (step: ClusterStep, crash: string): ClusterStep => ({ ...step, crash });

function nodeSteps(role: RoleNodes, stepOf: StepOf): ClusterStep[] {
  // Without replication, there is neither a leader nor a quorum.
  const among = (...targets: NodeTarget[]): readonly NodeTarget[] =>
    isReplicated(role) ? targets : ['all'];
  const everyTarget = among('leader', 'follower', 'majority', 'all');
  const crashes = crashFamilies.flatMap((family) =>
    everyTarget.map((target) =>
      stepOf('nodes', family, target, [family], (controls) =>
        crashNodes(controls, role, family, target),
      ),
    ),
  );
  const pauses = everyTarget.map((target) =>
    stepOf('nodes', 'pause', target, ['pause'], (controls) => pauseNodes(controls, role, target)),
  );
  const onSlowDisks = crashFamilies.flatMap((family) =>
    among('leader', 'all').map((target) => {
      const step = stepOf('recovery', `slow-${family}`, target, ['slow-disk', family], (controls) =>
        crashOnSlowDisks(controls, role, family, target),
      );
      return withCrash(step, `${family}:${target}`);
    }),
  );
  const secondCrashes = among('follower', 'all').map((target) => {
    const step = stepOf('recovery', 'kill-again', target, ['kill'], (controls) =>
      crashNodes(controls, role, 'kill', target, { again: true }),
    );
    return withCrash(step, `kill:${target}`);
  });
  const lastGroup = 'clocks, restart';
  const clockJumps = ([1, -1] as const).flatMap((direction) =>
    among('leader', 'follower').map((target) =>
      stepOf(
        lastGroup,
        direction > 0 ? 'clock-ahead' : 'clock-back',
        target,
        ['clock'],
        (controls) => jumpClock(controls, role, direction, target),
      ),
    ),
  );
  const restart = stepOf(lastGroup, 'restart', 'all', ['restart'], async (controls) =>
    restartNodes(controls, (await controls.membersOf(role)).order),
  );
  return [...crashes, ...onSlowDisks, ...secondCrashes, ...pauses, ...clockJumps, restart];
}

/** One step for each shape that cuts a link of this many nodes. */
function partitionSteps(role: RoleNodes, names: readonly string[]): ClusterStep[] {
  const candidates = { order: role.nodes, leader: undefined };
  return partitionShapeNames
    .filter((shape) => shape === 'one' || isReplicated(role))
    .filter((shape) => partitionShapes[shape].links(candidates).length > 0)
    .map((shape): ClusterStep => ({
      step: {
        id: ['partition', ...names, shape].join(':'),
        fault: shape,
        target: [...names, 'partition'].join(' '),
        group: 'partitions',
      },
      families: ['partition'],
      role,
      needsLeader: isForLeader(shape),
      run: (controls) => cutShape(controls, role, shape),
    }));
}

/** Elections and catching up. With fewer than three nodes, no majority is left for either. */
function replicationSteps(role: RoleNodes, stepOf: StepOf): ClusterStep[] {
  if (role.nodes.length < 3) return [];
  const trigger: Trigger = (controls) => lagFollower(controls, role);
  const catchUp = stepOf('catch-up', 'catch-up', 'follower', ['partition'], (controls) =>
    runTrigger(controls, trigger),
  );
  const killSuccessor = stepOf('elections', 'kill-successor', 'leader', ['kill'], (controls) =>
    killNewLeader(controls, role),
  );
  return [
    // Two nodes are down at once.
    role.nodes.length < 5 ? withCrash(killSuccessor, 'kill:majority') : killSuccessor,
    stepOf('elections', 'succession', 'leader', ['succession'], (controls) =>
      cutSuccessiveLeaders(controls, role),
    ),
    { ...catchUp, trigger },
    stepOf('catch-up', 'catch-up+kill', 'follower', ['partition', 'kill'], (controls) =>
      killDuringCatchUp(controls, role),
    ),
  ];
}

const linkSteps = (role: RoleNodes, target: 'peers' | 'clients', stepOf: StepOf): ClusterStep[] =>
  (['slow-link', 'flaky-link'] as const).map((family) =>
    stepOf('links', family, target, [family], (controls) =>
      degradeLinks(controls, role, family, target),
    ),
  );
