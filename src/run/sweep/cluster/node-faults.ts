/** The scripts of the steps that crash, pause or skew the nodes of one role. */
import type { NodeId } from '../../../core/model/ids.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { RoleMembers, StepControls } from './step.ts';

export type NodeTarget = 'leader' | 'follower' | 'majority' | 'all';
export type CrashFamily = 'kill' | 'power-loss';

/** A crash comes this far into a surge, so that it meets requests in every stage. */
const leadSeconds = 0.3;
/** Long enough for a crash between any two syncs, and well below common election timeouts. */
export const slowSyncMs = 150;
/** Longer than common leases and lock timeouts. */
const clockJumpMs = 60_000;

/** The fields of a `start` that select the target. A majority includes the leader. */
export function aimAt(target: NodeTarget, { order, scope }: RoleMembers): object {
  if (target === 'follower') return { target: 'one', ...scope, order };
  return { target, ...scope, order: order.toReversed() };
}

/** Lets a leader's fault last until its successor has taken writes, if the others can elect one. */
export async function outlastLeader(
  controls: StepControls,
  role: RoleNodes,
  { leader }: RoleMembers,
): Promise<void> {
  const mayElect = leader !== undefined && role.nodes.length >= 3;
  if (mayElect && (await controls.waitForNewLeader(role, leader)))
    await controls.waitForWrites(5, 3);
  await controls.wait(0.5);
}

export async function crashNodes(
  controls: StepControls,
  role: RoleNodes,
  family: CrashFamily,
  target: NodeTarget,
  fields: object = {},
): Promise<void> {
  const members = await controls.membersOf(role);
  controls.surge();
  await controls.wait(leadSeconds);
  await controls.start(family, { ...aimAt(target, members), ...fields });
  controls.calmDown();
  await (target === 'leader' ? outlastLeader(controls, role, members) : controls.wait(0.3));
  if (target === 'follower') await controls.wait(controls.outageSecondsMin);
  await controls.stop(family);
}

export async function pauseNodes(
  controls: StepControls,
  role: RoleNodes,
  target: NodeTarget,
): Promise<void> {
  const members = await controls.membersOf(role);
  await controls.start('pause', aimAt(target, members));
  await (target === 'leader' ? outlastLeader(controls, role, members) : controls.wait(2));
  await controls.stop('pause');
}

/** Slow syncs widen the time in which a node has acknowledged more than it has stored. */
export async function crashOnSlowDisks(
  controls: StepControls,
  role: RoleNodes,
  family: CrashFamily,
  target: NodeTarget,
): Promise<void> {
  const members = await controls.membersOf(role);
  await controls.start('slow-disk', { ...aimAt('all', members), syncMs: slowSyncMs });
  controls.surge();
  await controls.wait(1);
  await controls.start(family, aimAt(target, members));
  controls.calmDown();
  await controls.stop('slow-disk');
  if (target === 'leader') await outlastLeader(controls, role, members);
  await controls.stop(family);
}

/** Kills the leader, and then its successor as soon as that is known. */
export async function killNewLeader(controls: StepControls, role: RoleNodes): Promise<void> {
  const members = await controls.membersOf(role);
  await controls.start('kill', aimAt('leader', members));
  controls.surge();
  if (members.leader !== undefined && (await controls.waitForNewLeader(role, members.leader)))
    await controls.start('kill', aimAt('leader', members));
  else controls.miss('no other node became the leader');
  controls.calmDown();
  await controls.stop('kill');
}

export async function jumpClock(
  controls: StepControls,
  role: RoleNodes,
  direction: 1 | -1,
  target: NodeTarget,
): Promise<void> {
  const aim = aimAt(target, await controls.membersOf(role));
  // The nemesis observes the clocks for a second before it confirms the fault.
  await controls.start('clock', { ...aim, mode: 'offset', offsetMs: direction * clockJumpMs });
  await controls.stop('clock');
}

export async function restartNodes(
  controls: StepControls,
  order: readonly NodeId[],
): Promise<void> {
  await controls.start('restart', { order });
  await controls.stop('restart');
}
