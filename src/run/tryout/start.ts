/** The stage `start`: the run has started the nodes, and their statuses must make sense. */
import { runningStatuses } from '../../../nemeses/leader.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { ActiveRun } from '../phases/active-run.ts';
import type { Unsettled } from '../phases/settle.ts';
import { notJoinedHint } from './registers.ts';
import { type StageResult, TryoutProblem, worked } from './stage.ts';

export async function checkStart({
  cluster: { nodes },
  actions,
  resolved,
}: ActiveRun): Promise<StageResult> {
  const statuses = await runningStatuses(nodes);
  // Nodes that agree on a wrong name count as settled, but no fault could target their leader.
  for (const { node, leader } of statuses)
    if (leader !== undefined && !nodes.ids.includes(leader))
      throw new TryoutProblem(
        `status says that ${node} follows "${leader}", which is not a node`,
        `\`status\` must return one of ${nodes.ids.join(', ')} as the leader (docs/reference/systems.md)`,
      );
  const leaders = [...new Set(statuses.flatMap(({ leader }) => leader ?? []))];
  const mayHaveLeader =
    nodes.ids.length > 1 && !actions && !resolved.traffic && !resolved.system.leaderless;
  const withoutLeader = mayHaveLeader
    ? '; no `status` names a leader, so no fault targets one'
    : '';
  const leadership = leaders.length === 0 ? withoutLeader : `; leader: ${leaders.join(', ')}`;
  return worked(`${nodes.ids.join(', ')}${leadership}`);
}

export const unsettledText = ({ leaders, silent }: Unsettled): string =>
  [
    ...Object.entries(leaders).map(([node, leader]) => `${node} names ${leader ?? 'no leader'}`),
    ...silent.map((node) => `${node} gives no status`),
  ].join(', ');

export const neverSettledProblem = (unsettled: Unsettled): TryoutProblem =>
  new TryoutProblem(
    `the nodes did not form a cluster: ${unsettledText(unsettled)}`,
    `${notJoinedHint}; if they are joined, check \`status\` and \`settled\``,
    unsettled.silent[0] ?? (Object.keys(unsettled.leaders)[0] as NodeId | undefined),
  );
