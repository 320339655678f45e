/** Which nodes of a role a step hits. */
import { isReplicated } from '../../../nemeses/roles.ts';
import type { TargetedFault } from '../../../nemeses/targets.ts';
import { majorityOf } from '../../core/model/ids.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import type { RoleMembers } from '../controls.ts';
import { isJoint } from '../planner/system.ts';

export type NodeTarget = 'leader' | 'follower' | 'one' | 'majority' | 'all';

/**
 * Without replication there is neither a leader nor a quorum, so a role has the `plain` targets. A
 * follower of a joint role would repeat the step of one of its parts.
 */
export const among =
  (replicated: readonly NodeTarget[], plain: readonly NodeTarget[] = ['all']) =>
  (role: RoleNodes): readonly NodeTarget[] =>
    isReplicated(role)
      ? replicated.filter((target) => target !== 'follower' || !isJoint(role))
      : plain.filter((target) => target === 'all' || role.nodes.length > 1);

/** A family for each replicated role, so that the first round hits every one of them. */
export const familyIn = (role: RoleNodes, family: string): string =>
  isReplicated(role) ? `${family} of ${role.name}` : family;

/** A majority of two nodes is all of them. */
export const effectOnNodes = ({ nodes }: RoleNodes, target: string): string =>
  target === 'majority' && majorityOf(nodes.length) === nodes.length ? 'all' : target;

/** The fields of a `start` that select the target. A majority includes the leader. */
export function aimAt(target: NodeTarget, { order, scope }: RoleMembers): TargetedFault {
  if (target === 'follower') return { target: 'one', ...scope, order };
  return { target, ...scope, order: order.toReversed() };
}
