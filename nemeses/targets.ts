/**
 * Selects the nodes that a fault affects, by role and quorum. The order of nodes is drawn from the
 * seed beforehand; only the leader is determined when the fault is applied.
 */
import type { FaultEvidence } from '../src/core/faults/evidence.ts';
import { majorityOf, type NodeId } from '../src/core/model/ids.ts';
import type { Random } from '../src/core/random.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import type { RoleNodes } from '../src/core/model/topology.ts';
import {
  type Aim,
  aimEvidence,
  aimCandidatesOf,
  firstThatHits,
  rankAims,
  withFallbacks,
  type Ranked,
  type TargetVocabulary,
} from './aim.ts';
import { disksOf } from './clocks-and-disks.ts';
import { findLeader, leaderEvidence } from './leader.ts';
import { isReplicated, restrictToRole } from './roles.ts';
import type { ClusterLayout } from './scopes.ts';

/** The input for choosing targets. */
export interface TargetCandidates {
  /** The nodes to choose from, in an order drawn from the seed. */
  readonly order: readonly NodeId[];
  readonly leader: NodeId | undefined;
}

export const targets = {
  one: { description: 'one node, drawn at random', pick: ({ order }) => order.slice(0, 1) },
  leader: {
    description: 'the leader, or one node where none is known',
    pick: (candidates) => leaderFirst(candidates).slice(0, 1),
  },
  minority: {
    description: 'the largest minority',
    pick: ({ order }) => order.slice(0, order.length - majorityOf(order.length)),
  },
  majority: {
    description: 'the smallest majority',
    pick: ({ order }) => order.slice(0, majorityOf(order.length)),
  },
  all: { description: 'every node', pick: ({ order }) => order },
} satisfies Record<
  string,
  { description: string; pick(candidates: TargetCandidates): readonly NodeId[] }
>;

export type TargetName = keyof typeof targets;
export const targetNames = Object.keys(targets) as TargetName[];

/** The part of a `start` that describes the targeted nodes, as far as the seed determines them. */
export type TargetedFault = Ranked<Aim<TargetName>>;

/** The option `FAMILY.target` and its description. */
export const targetOption = (family: string): Readonly<Record<string, string>> => ({
  [`${family}.target`]: `the targets to draw from: ${targetNames.join(', ')}, a node, a role, or ROLE:TARGET`,
});

/** Whether the option `FAMILY.target` names a leader. */
export const asksForLeader = (family: string, options: Readonly<Record<string, string>>): boolean =>
  options[`${family}.target`]?.split(',').some((word) => /(?:^|:)leader$/.test(word)) ?? false;

/**
 * Says which keywords make sense for a role. Independent instances have no quorum and no leader, so
 * a fault hits one of them, or all.
 */
const vocabulary: TargetVocabulary<TargetName> = {
  keywords: targetNames,
  spanning: ['all'],
  suits: (target, nodes, role) =>
    role === undefined || isReplicated(role)
      ? targets[target].pick({ order: nodes, leader: undefined }).length > 0
      : target === 'one' || (target === 'all' && nodes.length > 1),
};

export interface TargetRules {
  /** The first fault aims at a leader, if the option allows it. */
  readonly leaderFirst?: boolean;
  /** The fault needs a disk that is in use, so it skips roles that store nothing. */
  readonly needsData?: boolean;
  /** The roles to draw from if the option is absent. */
  readonly prefers?: ((role: RoleNodes) => boolean) | undefined;
}

/**
 * Returns a function that draws one of the targets that the option `FAMILY.target` allows. Throws
 * on an unknown target.
 */
export function drawTargets(
  family: string,
  options: Readonly<Record<string, string>>,
  layout: ClusterLayout,
  { leaderFirst = false, needsData = false, prefers }: TargetRules = {},
): (random: Random, isFirst?: boolean) => TargetedFault {
  const option = `${family}.target`;
  const all = aimCandidatesOf(option, options, layout, vocabulary);
  const preferred = all.filter(({ scope: { role } }) => role && prefers?.(role));
  const allowed = option in options || preferred.length === 0 ? all : preferred;
  const leaders = allowed.filter(({ target }) => leaderFirst && target === 'leader');
  return (random, isFirst = false) => {
    const aims = rankAims(isFirst && leaders.length > 0 ? leaders : allowed, random);
    // A disk fault keeps the other roles as fallbacks, in case the first stores nothing. But a role
    // that the user has named is hit even then, and the run reports that.
    return needsData && !namesRoleOrNode(options[option]) ? withFallbacks(aims) : aims[0]!;
  };
}

const namesRoleOrNode = (text: string | undefined): boolean =>
  text?.split(',').some((word) => !Object.hasOwn(targets, word)) ?? false;

/** Whether faults with these needs change disks. */
export const affectsDisks = (needs: readonly string[]): boolean =>
  needs.some((need) => need.startsWith('disks.'));

export interface ResolvedTarget {
  readonly targets: readonly NodeId[];
  /** The cluster, restricted to the role of the targets. */
  readonly within: Cluster;
  /** What the history records about the role and its leader. */
  readonly evidence: FaultEvidence;
}

/** The nodes that a fault affects if it is applied now. */
export async function resolveTarget(
  fault: TargetedFault,
  cluster: Cluster,
): Promise<ResolvedTarget> {
  // Only disk faults have fallbacks, so only they are tested here: take the first role whose disks
  // are in use.
  const aim = await firstThatHits<Aim<TargetName>>(fault, async ({ order }) => {
    const activities = await Promise.all(order.map((node) => disksOf(cluster).activity(node)));
    return activities.some(({ isUsed }) => isUsed);
  });
  const { target, role, order } = aim;
  const within = restrictToRole(cluster, role);
  const leadership = await findLeader(within.nodes);
  return {
    targets: targets[target].pick({ order, leader: leadership.leader }),
    within,
    evidence: { ...aimEvidence(fault, aim), ...leaderEvidence(leadership, target === 'leader') },
  };
}

/** The leader, if there is one, then the others in order. */
export const leaderFirst = ({ order, leader }: TargetCandidates): readonly NodeId[] =>
  leader === undefined ? order : [leader, ...order.filter((node) => node !== leader)];
