/** The steps that withdraw the name of a node or change its address, and where they apply. */
import { type CallersOf, whyImmovable } from '../../../nemeses/name-use.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import { survivesOneLoss } from '../planner/catalogue.ts';
import type { ClusterStep } from '../planner/step.ts';

/** With fewer, a name is only that of a seed or a first primary, and gossip does the rest. */
const namedMembersMin = 2;

export function nameSteps(role: RoleNodes): ClusterStep[] {
  if (!role.hasPeers || role.external === true || !survivesOneLoss(role)) return [];
  return [
    { fault: 'unresolved-name', role, target: 'minority', observes: 'started-without-name' },
    { fault: 'new-address', role, target: 'follower', observes: 'moved-node-needed' },
  ];
}

/** The members whose names their peers have looked up. */
export const namedMembers = ({ nodes }: RoleNodes, callersOf: CallersOf): NodeId[] =>
  nodes.filter((node) => callersOf(node).byName.some((caller) => nodes.includes(caller)));

/** Undefined for other steps, and before the cluster has run, when `callersOf` is unknown. */
export function whyNamesDoNotMatter(step: ClusterStep, callersOf?: CallersOf): string | undefined {
  if (step.fault !== 'unresolved-name' && step.fault !== 'new-address') return undefined;
  if (callersOf === undefined) return undefined;
  const named = namedMembers(step.role, callersOf);
  if (named.length === 0) return 'no node looked up the name of a peer';
  if (named.length < namedMembersMin) return `only ${named.join()} is addressed by its name`;
  if (step.fault === 'unresolved-name') return undefined;
  const reasons = named.map((node) => whyImmovable(node, callersOf(node)));
  return reasons.includes(undefined) ? undefined : reasons[0];
}
