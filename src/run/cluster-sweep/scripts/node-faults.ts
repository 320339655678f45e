/** The scripts of the steps that crash, pause, skew or upgrade the nodes of one role. */
import type { CrashKind } from '../../../core/faults/crash-point.ts';
import { evidenceOf } from '../../../core/faults/evidence.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { RoleMembers, StepControls } from '../controls.ts';
import type { NodeTarget } from '../steps/step.ts';
import { awaitNewLeader, outlastLeader, type RoleStep } from './failover.ts';

type NodeStep = RoleStep & { readonly target: NodeTarget };

/** A crash comes this far into a surge, so that it meets requests in every stage. */
const leadSeconds = 0.3;
/** Long enough for a crash between any two syncs, and well below common election timeouts. */
export const slowSyncMs = 150;
/** Longer than common leases and lock timeouts. */
export const clockJumpMs = 60_000;
/** A crash must follow its last writes closely, before a timer can flush them. */
const lastWrites = { count: 4, secondsMax: 0.5, pollMs: 2 };

/** The fields of a `start` that select the target. A majority includes the leader. */
function aimAt(target: NodeTarget, { order, scope }: RoleMembers): object {
  if (target === 'follower') return { target: 'one', ...scope, order };
  return { target, ...scope, order: order.toReversed() };
}

export async function crashNodes(
  controls: StepControls,
  step: NodeStep & { readonly fault: CrashKind | 'kill-again' },
): Promise<void> {
  const { role, target } = step;
  const family = step.fault === 'kill-again' ? 'kill' : step.fault;
  const fields = step.fault === 'kill-again' ? { again: true } : {};
  const members = await controls.membersOf(role);
  controls.surge();
  await controls.wait(leadSeconds);
  // `kill-again:all` and `slow-kill:all` are the kills of all nodes that meet open writes.
  if (step.fault === 'kill' && target === 'all') await finishWrites(controls);
  else await writeOnce(controls, 'half');
  const fault = await controls.start(family, { ...aimAt(target, members), ...fields });
  controls.driver.isHeld = false;
  controls.calmDown();
  await (target === 'leader' ? outlastLeader(controls, step, members, fault) : controls.wait(0.3));
  if (target === 'follower') await controls.wait(controls.environment.outageSecondsMin);
  await controls.stop(family);
}

/** Sends writes to fresh keys from now until the crash, and waits for the first to be accepted. */
async function writeOnce(controls: StepControls, share: 'half' | 'all'): Promise<void> {
  const { crashWrites } = controls;
  if (!crashWrites.beforeCrash(share)) return;
  const { count, secondsMax, pollMs } = lastWrites;
  await controls.waitFor(() => crashWrites.accepted >= count, secondsMax, pollMs);
}

/**
 * Holds the load until its writes have their responses. Under load the last record of a log is
 * often one that was never acknowledged, so a recovery that drops it would go unnoticed.
 */
export async function finishWrites(controls: StepControls): Promise<void> {
  if (!controls.environment.provesSteps) return;
  await writeOnce(controls, 'all');
  controls.driver.isHeld = true;
  const { secondsMax, pollMs } = lastWrites;
  await controls.waitFor(() => !controls.traffic.hasOpenWrites, secondsMax, pollMs);
}

export async function pauseNodes(controls: StepControls, step: NodeStep): Promise<void> {
  const members = await controls.membersOf(step.role);
  const fault = await controls.start('pause', aimAt(step.target, members));
  if (step.target === 'leader') await outlastLeader(controls, step, members, fault);
  else await controls.wait(controls.timings.outageSeconds(step.role));
  await controls.stop('pause');
}

/** Slow syncs widen the time in which a node has acknowledged more than it has stored. */
export async function crashOnSlowDisks(
  controls: StepControls,
  step: NodeStep & { readonly crash: CrashKind },
): Promise<void> {
  const members = await controls.membersOf(step.role);
  await controls.start('slow-disk', { ...aimAt('all', members), syncMs: slowSyncMs });
  controls.surge();
  // Few writes are accepted on slow disks, so the step does not wait for them.
  controls.crashWrites.beforeCrash('half');
  await controls.wait(1);
  const fault = await controls.start(step.crash, aimAt(step.target, members));
  controls.calmDown();
  await controls.stop('slow-disk');
  if (step.target === 'leader') await outlastLeader(controls, step, members, fault);
  await controls.stop(step.crash);
}

/** Kills the leader, and then its successor as soon as that is known. */
export async function killNewLeader(controls: StepControls, role: RoleNodes): Promise<void> {
  const members = await controls.membersOf(role);
  const old = members.leader;
  await controls.start('kill', aimAt('leader', members));
  controls.surge();
  if (old !== undefined && (await awaitNewLeader(controls, role, old)) !== undefined) {
    const second = await controls.start('kill', aimAt('leader', members));
    const { hitsLeader, leader } = evidenceOf(second.value);
    if (hitsLeader === true)
      controls.observe('second-leader-hit', `${leader} took over from ${old}, and was killed`);
  } else controls.miss('no other node became the leader');
  controls.calmDown();
  await controls.stop('kill');
}

export async function jumpClock(
  controls: StepControls,
  { role, target }: NodeStep,
  direction: 1 | -1,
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

/** The nodes stay at the next version, because `next` does not promise a way back. */
export async function upgradeNodes(controls: StepControls, role: RoleNodes): Promise<void> {
  const { traffic, timings } = controls;
  const { order } = await controls.membersOf(role);
  const { type } = await controls.start('upgrade', { order, back: false });
  const isServing =
    type === 'ok' &&
    (traffic.writes === 0 || (await controls.waitForWrites(5, timings.restartSecondsMax())));
  if (isServing) controls.observe('upgraded', `the next version runs on ${role.nodes.join(', ')}`);
  await controls.stop('upgrade');
}
