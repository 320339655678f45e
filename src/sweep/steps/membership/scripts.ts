/** The scripts in which a change of members meets a partition and a kill. */
import type { RemovalResponse } from '../../../../nemeses/member-change/roster.ts';
import { evidenceOf } from '../../../core/faults/evidence.ts';
import { majorityOf, type NodeId } from '../../../core/model/ids.ts';
import type { RoleMembers } from '../../controls.ts';
import { awaitNewLeader, awaitRequestsAt, awaitWritesElsewhere } from '../failover.ts';
import type { ChangeStep } from './change-step.ts';

const cutAttemptsMax = 3;

/** Removes and adds a follower that is cut off. The leader must remember both across a kill. */
export async function replaceFollower(step: ChangeStep, { order }: RoleMembers): Promise<void> {
  const { controls } = step;
  const member = order[0]!;
  const witnesses = order.slice(1);
  const restarted = await removeAndRestart(step, [member], witnesses);
  if (restarted === undefined) return;
  // A system may refuse a member that it cannot reach. Healing adds it then.
  const { type } = await step.change({ kind: 'add', member, witnesses });
  const second = await restartLeader(step, witnesses, `the request to add ${member}`);
  await step.change({ kind: 'stop', member });
  await controls.faults.stop('partition');
  const addition = type === 'ok' ? `, and added before a kill of ${second}` : '';
  const evidence = `while cut off, ${member} was removed before a kill of ${restarted}${addition}`;
  controls.observe(evidence);
}

const responseTexts: Readonly<Record<RemovalResponse, string>> = {
  listed: 'began to remove',
  pending: 'did not respond to a request to remove',
  accepted: 'accepted a request to remove',
  refused: 'refused to remove',
};

/**
 * Asks a leader that is cut off to remove all others. If it does not wait for each change to be
 * committed, it ends up as its own majority. If it does, it must roll the first one back later.
 */
export async function shrinkAtLoneLeader(step: ChangeStep): Promise<void> {
  const { controls, role, roster } = step;
  const order = await cutOffLeader(step);
  if (order === undefined) return controls.miss('the leader stepped down before it could be asked');
  const leader = order.at(-1)!;
  const requests = async (): Promise<string> => {
    const first = order[0]!;
    const { value } = await step.change({ kind: 'request-removal', member: first, at: leader });
    const stillLeads = (await roster.leaderAt(leader)) === leader;
    for (const member of order.slice(1, -1))
      await step.change({ kind: 'request-removal', member, at: leader });
    const { after, why } = evidenceOf(value);
    const response = (after?.[first] ?? 'refused') as RemovalResponse;
    if (response === 'refused' && !stillLeads)
      controls.miss(`${leader} stepped down before it began a change`);
    // A function that is broken, or does nothing, looks the same.
    if (!roster.hasRemoved && (response === 'refused' || response === 'accepted'))
      controls.miss(why ?? `${leader} still listed ${first} after membership.remove`);
    return `${responseTexts[response]} ${first}`;
  };
  const [response, successor] = await Promise.all([
    requests(),
    awaitNewLeader(controls, role, leader),
  ]);
  if (successor === undefined) controls.miss(`no other node took over from ${leader}`);
  else await awaitWritesElsewhere(controls, role, leader);
  if (role.servesClients) await awaitRequestsAt(controls, leader);
  // The kill also drops the requests that the node has queued, and would pass on after healing.
  await step.kill(leader);
  await roster.awaitOpenCalls();
  await controls.faults.stop('partition');
  await controls.faults.stop('kill');
  await step.awaitWrites();
  await step.compareLists(order, `the return of ${leader}, which was cut off during a change`);
  if (successor === undefined) return;
  const evidence = `while cut off, ${leader} ${response}; ${successor} took over, and ${leader} was killed`;
  controls.observe(evidence);
}

/** Resolves with the nodes, of which the last is cut off and still claims to lead. */
async function cutOffLeader(step: ChangeStep): Promise<readonly NodeId[] | undefined> {
  const { controls, role, roster } = step;
  for (let attempt = 0; attempt < cutAttemptsMax; attempt++) {
    const { order } = await controls.membersOf(role);
    const leader = order.at(-1)!;
    // The load would slow down the cut, which must be confirmed within the leader's lease.
    controls.load.lull();
    const stillLeads = (await step.cutOff([leader])) && (await roster.leaderAt(leader)) === leader;
    controls.load.usual();
    if (stillLeads) return order;
    await controls.faults.stop('partition');
    await step.awaitWrites();
  }
  return undefined;
}

/**
 * Removes n4 and n5 without their knowledge, and then splits n1, n4, n5 from n2, n3. Each side is a
 * majority: one of the old members, and one of the new.
 */
export async function splitWithRemoved(step: ChangeStep, { order }: RoleMembers): Promise<void> {
  const { controls, role } = step;
  const { traffic, timings } = controls;
  const removed = order.slice(0, 2);
  const remaining = order.slice(2);
  const restarted = await removeAndRestart(step, removed, remaining);
  if (restarted === undefined) return;
  await controls.faults.stop('partition');
  const others = remaining.filter((node) => node !== restarted);
  const side = [restarted, ...others.slice(majorityOf(remaining.length)), ...removed];
  await step.cutOff(side);
  // Failed campaigns of the removed nodes delay an election on their side.
  await controls.wait(2 * timings.outageSeconds(role));
  const window = traffic.fromNow();
  const hasWritten = (): boolean =>
    traffic.writes === 0 || window.writesAcceptedElsewhere(side) > 0;
  if (await controls.waitFor(hasWritten, timings.restartSecondsMax())) {
    if (role.servesClients) await awaitRequestsAt(controls, restarted);
    const evidence = `${removed.join(' and ')} were removed; the others served clients while ${side.join(', ')} were cut off together`;
    controls.observe(evidence);
  } else controls.miss('the majority of the remaining members accepted no write');
  await controls.faults.stop('partition');
}

/**
 * Cuts off the nodes and removes them, and resolves with the leader that it then restarts. If that
 * fails, the step is a miss and the partition is healed.
 */
async function removeAndRestart(
  step: ChangeStep,
  removed: readonly NodeId[],
  witnesses: readonly NodeId[],
): Promise<NodeId | undefined> {
  const { controls } = step;
  let isOnTrack = await step.cutOff(removed);
  for (const member of removed) {
    if (!isOnTrack) break;
    const { type, value } = await step.change({ kind: 'remove', member, witnesses });
    isOnTrack = type === 'ok';
    if (!isOnTrack) controls.miss(evidenceOf(value).why ?? `${member} was not removed`);
  }
  if (isOnTrack) return restartLeader(step, witnesses, `the removal of ${removed.join(' and ')}`);
  await controls.faults.stop('partition');
  await step.awaitWrites();
  return undefined;
}

async function restartLeader(
  step: ChangeStep,
  connected: readonly NodeId[],
  change: string,
): Promise<NodeId> {
  const leader = await step.controls.environment.leaderOf(step.role);
  const node = connected.find((each) => each === leader) ?? connected.at(-1)!;
  await step.kill(node);
  await step.controls.faults.stop('kill');
  await step.awaitWrites();
  await step.compareLists(connected, `${change} and a restart of ${node}`);
  return node;
}
