/** The scripts of the steps that cut or degrade the links of one role. */
import { isolatesLeader, type PartitionShapeName } from '../../../../nemeses/partition-shapes.ts';
import { snapshotInstalled, snapshotTaken } from '../../../core/model/system-events.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import { outlastLeader, restartNodes } from './node-faults.ts';
import type { PreparedTrigger, StepControls } from './step.ts';

/** Longer than common election timeouts. */
const cutSeconds = 2;
/** Without declared events, a follower misses this many writes, or those of this many seconds. */
const lag = { writes: 1000, secondsMax: 4 };

export async function cutShape(
  controls: StepControls,
  role: RoleNodes,
  shape: PartitionShapeName,
): Promise<void> {
  const members = await controls.membersOf(role);
  const { order, scope } = members;
  await controls.start('partition', { shape, ...scope, mode: 'blackhole', order });
  // A leader that cannot commit and does not step down shows only after the declared bound.
  const stallSeconds = shape === 'deaf-leader' ? (controls.stallSecondsMax ?? 0) : 0;
  if (isolatesLeader(shape)) await outlastLeader(controls, role, members);
  else await controls.wait(cutSeconds + stallSeconds);
  await controls.stop('partition');
}

export async function cutSuccessiveLeaders(controls: StepControls, role: RoleNodes): Promise<void> {
  const { order, scope } = await controls.membersOf(role);
  const terms = { termsMs: [100, 5, 30], withFollower: [false, false, false] };
  await controls.start('succession', { ...terms, ...scope, order });
  await controls.stop('succession');
}

export async function degradeLinks(
  controls: StepControls,
  role: RoleNodes,
  family: 'slow-link' | 'flaky-link',
  target: 'peers' | 'clients',
): Promise<void> {
  const { order, scope } = await controls.membersOf(role);
  const fault =
    family === 'slow-link'
      ? { kind: 'delay', latencyMs: 100, jitterMs: 50 }
      : { kind: 'break', afterBytes: 2000 };
  await controls.start(family, { ...fault, target, ...scope, order });
  await controls.wait(cutSeconds);
  await controls.stop(family);
}

/**
 * Cuts a follower off until it needs a snapshot. Firing reconnects it. The others must take two
 * snapshots each: after the first, a log usually keeps some entries for slow followers.
 */
export async function lagFollower(
  controls: StepControls,
  role: RoleNodes,
): Promise<PreparedTrigger> {
  await restartSnapshotSenders(controls, role);
  const { order, scope } = await controls.membersOf(role);
  const follower = order.slice(0, 1);
  const others = order.slice(1);
  const countAt = (name: string, nodes: typeof order) => controls.countEvent(name, nodes);
  const boundSeconds = controls.recoveryBoundSeconds;
  // After a black hole, TCP would deliver what was sent meanwhile, and no snapshot would be needed.
  await controls.start('partition', { shape: 'one', ...scope, mode: 'disconnect', order });
  controls.surge();
  const takenBefore = countAt(snapshotTaken, others);
  const installedBefore = countAt(snapshotInstalled, follower);
  if (takenBefore === undefined) await controls.waitForWrites(lag.writes, lag.secondsMax);
  else {
    const wanted = takenBefore + 2 * others.length;
    await controls.waitFor(() => countAt(snapshotTaken, others)! >= wanted, boundSeconds);
  }
  controls.calmDown();
  const isInstalled = (): boolean => countAt(snapshotInstalled, follower) !== installedBefore;
  return {
    nodes: follower,
    fire: () => controls.stop('partition'),
    async finish(hasCrashed) {
      // A node may complete the installation when it restarts, without the event.
      if (hasCrashed) return;
      if (installedBefore === undefined) return controls.wait(1);
      if (!(await controls.waitFor(isInstalled, boundSeconds / 2)))
        controls.miss(`${follower[0]} did not reach the event ${snapshotInstalled}`);
    },
  };
}

/** For each sweep, how many snapshots had been installed when it last restarted their senders. */
const installedAtLastRestart = new WeakMap<StepControls, number>();

/**
 * A node that has just sent a snapshot may keep its whole log for a while, as etcd does for 30 s.
 * No follower would then need the next snapshot. A restart ends that. If the only snapshot was that
 * of the previous catch-up, the leader has sent it.
 */
async function restartSnapshotSenders(controls: StepControls, role: RoleNodes): Promise<void> {
  const installed = controls.countEvent(snapshotInstalled, role.nodes) ?? 0;
  if (installed === 0 || !controls.canInject('restart')) return;
  const { leader, order } = await controls.membersOf(role);
  const sentSince = installed - (installedAtLastRestart.get(controls) ?? -Infinity);
  installedAtLastRestart.set(controls, installed);
  // Otherwise a restarted node might need a snapshot itself.
  controls.lull();
  await restartNodes(controls, leader !== undefined && sentSince <= 1 ? [leader] : order);
  controls.calmDown();
  await controls.waitForWrites(5, controls.recoveryBoundSeconds);
}

/** Kills the follower while it catches up, and again while it recovers from that. */
export async function killDuringCatchUp(controls: StepControls, role: RoleNodes): Promise<void> {
  const catchUp = await lagFollower(controls, role);
  await catchUp.fire(true);
  await controls.wait(0.1);
  await controls.start('kill', { target: 'one', order: catchUp.nodes, again: true });
  await controls.stop('kill');
}
