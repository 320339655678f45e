/**
 * Makes a chosen node the leader, so that an audit can read its data where only a leader serves
 * reads. It needs no help from the system, only an election that prefers the longest log.
 *
 * To promote n2 while n1 leads: cut n3 off until n1 and n2 have accepted writes without it, pause
 * n1, and reconnect n3. Of the majority that is left, only n2 is up to date. No node restarts, so
 * nothing repairs n2 on the way.
 */
import { majorityOf, type NodeId } from '../../core/model/ids.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import type { StepControls } from '../controls.ts';
import type { StepEnvironment } from '../environment.ts';
import { survivesOneLoss } from '../planner/system.ts';
import { awaitNewLeader } from '../steps/failover.ts';

export const promotionFaults = ['partition', 'pause'];

/** It uses no fault that the user has skipped. */
export function mayPromote(environment: StepEnvironment, role: RoleNodes): boolean {
  const allows = (family: string, target: string): boolean =>
    environment.canInject(family) && environment.nodesAllowing({ family, target, role }).length > 0;
  // A write that the promotion lost would be blamed on the step's crash.
  if (environment.promises.partitions === 'may-lose-writes') return false;
  const hasLinks = role.hasPeers && role.external !== true;
  return (
    survivesOneLoss(role) && hasLinks && allows('partition', 'one') && allows('pause', 'leader')
  );
}

/** False if it timed out. The caller waits for recovery, and then finds out who leads. */
export async function promote(
  controls: StepControls,
  role: RoleNodes,
  node: NodeId,
  electionSecondsMax = controls.timings.failoverSecondsMax(role),
): Promise<boolean> {
  const { leader, order, scope } = await controls.membersOf(role);
  if (leader === undefined || leader === node) return true;
  const others = order.filter((each) => each !== node);
  const minority = order.length - majorityOf(order.length);
  const behind = others.slice(0, minority);
  // The leader is the last of them.
  const paused = others.slice(-minority);
  const groups = [behind, order.filter((each) => !behind.includes(each))];

  // After a black hole, TCP would deliver what the nodes were meant to miss.
  await controls.faults.start('partition', { groups, mode: 'disconnect', order });
  const window = controls.traffic.fromNow();
  const areBehind = (): boolean => window.writesAcceptedElsewhere(behind) > 0;
  if (!(await controls.waitFor(areBehind, controls.timings.restartSecondsMax()))) {
    await controls.faults.stop('partition');
    return false;
  }
  await controls.rest();
  await controls.faults.start('pause', { target: 'all', ...scope, order: paused });
  await controls.faults.stop('partition');
  // A system may refuse to elect this node, which says nothing about its other failovers.
  const successor = await awaitNewLeader(controls, role, leader, electionSecondsMax);
  await controls.faults.stop('pause');
  return successor !== undefined;
}
