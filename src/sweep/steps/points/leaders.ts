/** Finds the nodes whose failed or hung call clients would feel. */
import { isReplicated } from '../../../../nemeses/roles.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { StepControls } from '../../controls.ts';

/** For each replicated role its known or presumed leader, or else a node drawn from the seed. */
export async function leadersAmong(
  controls: StepControls,
  nodes: readonly NodeId[],
): Promise<NodeId[]> {
  const leaders: NodeId[] = [];
  for (const role of controls.environment.faultRoles.filter(isReplicated))
    leaders.push((await controls.membersOf(role)).order.at(-1)!);
  return leaders.filter((node) => nodes.includes(node));
}
