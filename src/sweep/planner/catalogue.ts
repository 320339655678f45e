/**
 * The steps of a cluster's sweep, in their order. Crashes come first, because they are quick and
 * lose data most often.
 */
import {
  isolatesLeader,
  type PartitionShapeName,
  partitionShapeNames,
  partitionShapes,
} from '../../../nemeses/partition-shapes.ts';
import type { NemesisName } from '../../../nemeses/registry.ts';
import { isReplicated } from '../../../nemeses/roles.ts';
import { crashKinds } from '../../core/faults/crash-point.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import type { Nemesis } from '../../core/seams/nemesis.ts';
import type {
  ClusterStep,
  Condition,
  NodeTarget,
  PointFault,
  PointStep,
  RoleFault,
} from './step.ts';
import { backingOf, hasSilentPeers } from '../../core/model/seen-traffic.ts';

/** The nemeses that these steps use. */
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
  'failed-call',
  'hung-call',
  'unresolved-name',
  'new-address',
  'upgrade',
];

/** `unknown`: the role may have a leader, but no node names one. */
export type LeaderKnowledge = 'named' | 'unknown' | 'none';

export function stepsOfRole(role: RoleNodes, leadership: LeaderKnowledge): ClusterStep[] {
  const hasPeerLinks = role.hasPeers && role.nodes.length > 1 && role.external !== true;
  const faults = [
    ...nodeFaults(role),
    ...(hasPeerLinks ? partitions(role) : []),
    ...(hasPeerLinks && survivesOneLoss(role) ? replicationFaults(role) : []),
    ...(hasPeerLinks && !hasSilentPeers(role) ? linkFaults(role, 'peers') : []),
    ...(role.servesClients ? linkFaults(role, 'clients') : []),
  ];
  return faults.map((fault) => Object.assign(fault, { observes: conditionOf(fault, leadership) }));
}

/**
 * The steps of a maintenance task or a custom nemesis. A one-shot action is brief, so by itself it
 * rarely meets anything else. It is also repeated, interrupted, and run during a catch-up.
 */
export function stepsOfNemesis(nemesis: Nemesis, roles: readonly RoleNodes[]): ClusterStep[] {
  const isOneShot = nemesis.isOneShot === true;
  const action = {
    fault: 'action',
    family: nemesis.family,
    isOneShot,
    mayOverlap: isOneShot && nemesis.runsAlone !== true,
    observes: 'write-accepted',
  } as const;
  const steps: ClusterStep[] = [{ ...action, variant: 'alone' }];
  if (!action.mayOverlap) return steps;
  steps.push({ ...action, variant: 'repeat' }, { ...action, variant: 'kill' });
  const role = roles.find((each) => each.hasPeers && survivesOneLoss(each));
  if (role) steps.push({ ...action, variant: 'catch-up', role, observes: 'follower-behind' });
  return steps;
}

export const upgradeStep = (role: RoleNodes): ClusterStep => ({
  fault: 'upgrade',
  role,
  target: 'all',
  observes: 'upgraded',
});

export const pointStep = (fault: Omit<PointFault, 'fault'>): PointStep => ({
  ...fault,
  fault: 'crash-point',
  observes: fault.source?.observes ?? 'write-accepted',
});

/** Whether a majority is left to elect a leader and accept writes while one node is away. */
export const survivesOneLoss = (role: RoleNodes): boolean =>
  isReplicated(role) && role.nodes.length >= 3;

function nodeFaults(role: RoleNodes): RoleFault[] {
  // Without replication, there is neither a leader nor a quorum.
  const among = (...targets: NodeTarget[]): readonly NodeTarget[] =>
    isReplicated(role) ? targets : ['all'];
  const everyTarget = among('leader', 'follower', 'majority', 'all');
  return [
    ...crashKinds.flatMap((fault) => everyTarget.map((target) => ({ fault, role, target }))),
    ...crashKinds.flatMap((crash) =>
      among('leader', 'all').map((target) => ({
        fault: 'slow-crash' as const,
        crash,
        role,
        target,
      })),
    ),
    ...among('follower', 'all').map((target) => ({ fault: 'kill-again' as const, role, target })),
    ...everyTarget.map((target) => ({ fault: 'pause' as const, role, target })),
    ...(['clock-ahead', 'clock-back'] as const).flatMap((fault) =>
      among('leader', 'follower').map((target) => ({ fault, role, target })),
    ),
    { fault: 'restart', role, target: 'all' },
  ];
}

/** Each shape that cuts a link of this many nodes. */
function partitions(role: RoleNodes): RoleFault[] {
  const candidates = { order: role.nodes, leader: undefined };
  return partitionShapeNames
    .filter((shape) => shape === 'one' || isReplicated(role))
    .filter((shape) => shape === 'one' || shape === 'leader-alone' || !hasSilentPeers(role))
    .filter((shape) => partitionShapes[shape].links(candidates).length > 0)
    .map((target) => ({ fault: 'partition', role, target }));
}

const replicationFaults = (role: RoleNodes): RoleFault[] => [
  { fault: 'kill-successor', role, target: 'leader' },
  { fault: 'succession', role, target: 'leader' },
  { fault: 'catch-up', role, target: 'follower' },
  { fault: 'catch-up+kill', role, target: 'follower' },
];

const linkFaults = (role: RoleNodes, target: 'peers' | 'clients'): RoleFault[] => [
  { fault: 'slow-link', role, target },
  { fault: 'flaky-link', role, target },
];

function conditionOf(step: RoleFault, leadership: LeaderKnowledge): Condition {
  if (!survivesOneLoss(step.role)) return 'write-accepted';
  const { fault, role, target } = step;
  if (fault === 'partition') return ofPartition(role, target, leadership);
  if (fault === 'kill-successor' || fault === 'succession') return 'second-leader-hit';
  if (fault === 'catch-up' || fault === 'catch-up+kill') return 'follower-behind';
  if (target !== 'leader' || fault === 'clock-ahead' || fault === 'clock-back')
    return 'write-accepted';
  return fault === 'pause' ? ofLivingLeader(role) : 'failover';
}

function ofPartition(
  role: RoleNodes,
  shape: PartitionShapeName,
  leadership: LeaderKnowledge,
): Condition {
  // A leader that still reaches its coordinator may rightly stay in office.
  if (shape === 'leader-in-minority' && backingOf(role).alsoFrom) return 'leader-cut';
  if (isolatesLeader(shape)) return ofLivingLeader(role);
  // Cutting off every node is the only way to hit a leader that no status names.
  return shape === 'one' && leadership === 'unknown' ? 'each-node-cut' : 'write-accepted';
}

/** dsp sees which node is asked only if its own clients do the asking. */
const ofLivingLeader = ({ servesClients }: RoleNodes): Condition =>
  servesClients ? 'two-leaders' : 'failover';
