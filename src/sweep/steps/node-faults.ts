/** The scripts of the steps that crash, pause, skew or upgrade the nodes of one role. */
import type { CrashKind } from '../../core/faults/crash-point.ts';
import { evidenceOf } from '../../core/faults/evidence.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { RoleMembers, StepControls } from '../controls.ts';
import type { NodeTarget } from '../planner/step.ts';
import { awaitNewLeader, outlastLeader, type RoleStep } from './failover.ts';
import type { ScriptContext } from './script.ts';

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
  { cluster, until, load, controls }: ScriptContext,
  step: NodeStep & { readonly fault: CrashKind | 'kill-again' },
): Promise<void> {
  const { role, target } = step;
  const family = step.fault === 'kill-again' ? 'kill' : step.fault;
  const fields = step.fault === 'kill-again' ? { again: true } : {};
  const members = await controls.membersOf(role);
  load.surge();
  await until.elapsed(leadSeconds);
  // `kill-again:all` and `slow-kill:all` are the kills of all nodes that meet open writes.
  if (step.fault === 'kill' && target === 'all') await finishWrites(controls);
  else await writeOnce(controls, 'half');
  const fault = await controls.start(family, { ...aimAt(target, members), ...fields });
  load.usual();
  await (target === 'leader' ? outlastLeader(controls, step, members, fault) : until.elapsed(0.3));
  if (target === 'follower') await until.elapsed(controls.environment.outageSecondsMin);
  await cluster.heal(family);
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

export async function pauseNodes(
  { cluster, until, controls }: ScriptContext,
  step: NodeStep,
): Promise<void> {
  const members = await controls.membersOf(step.role);
  const fault = await controls.start('pause', aimAt(step.target, members));
  if (step.target === 'leader') await outlastLeader(controls, step, members, fault);
  else await until.elapsed(controls.timings.outageSeconds(step.role));
  await cluster.heal('pause');
}

/** Slow syncs widen the time in which a node has acknowledged more than it has stored. */
export async function crashOnSlowDisks(
  { cluster, until, load, controls }: ScriptContext,
  step: NodeStep & { readonly crash: CrashKind },
): Promise<void> {
  const members = await controls.membersOf(step.role);
  await cluster.inject('slow-disk', { ...aimAt('all', members), syncMs: slowSyncMs });
  load.surge();
  // Few writes are accepted on slow disks, so the step does not wait for them.
  controls.crashWrites.beforeCrash('half');
  await until.elapsed(1);
  const fault = await controls.start(step.crash, aimAt(step.target, members));
  load.usual();
  await cluster.heal('slow-disk');
  if (step.target === 'leader') await outlastLeader(controls, step, members, fault);
  await cluster.heal(step.crash);
}

/** Kills the leader, and then its successor as soon as that is known. */
export async function killNewLeader({
  cluster,
  load,
  controls,
  role,
}: ScriptContext): Promise<void> {
  const members = await controls.membersOf(role);
  const old = members.leader;
  await cluster.inject('kill', aimAt('leader', members));
  load.surge();
  if (old !== undefined && (await awaitNewLeader(controls, role, old)) !== undefined) {
    const second = await controls.start('kill', aimAt('leader', members));
    const { hitsLeader, leader } = evidenceOf(second.value);
    if (hitsLeader === true)
      controls.observe('second-leader-hit', `${leader} took over from ${old}, and was killed`);
  } else controls.miss('no other node became the leader');
  load.usual();
  await cluster.heal('kill');
}

export async function jumpClock(
  { cluster, controls }: ScriptContext,
  { role, target }: NodeStep,
  direction: 1 | -1,
): Promise<void> {
  const aim = aimAt(target, await controls.membersOf(role));
  // The nemesis observes the clocks for a second before it confirms the fault.
  await cluster.inject('clock', { ...aim, mode: 'offset', offsetMs: direction * clockJumpMs });
  await cluster.heal('clock');
}

export async function restartNodes(
  controls: StepControls,
  order: readonly NodeId[],
): Promise<void> {
  await controls.start('restart', { order });
  await controls.stop('restart');
}

/** The nodes stay at the next version, because `next` does not promise a way back. */
export async function upgradeNodes({ cluster, controls, role }: ScriptContext): Promise<void> {
  const { traffic, timings } = controls;
  const { order } = await controls.membersOf(role);
  const { type } = await controls.start('upgrade', { order, back: false });
  const isServing =
    type === 'ok' &&
    (traffic.writes === 0 || (await controls.waitForWrites(5, timings.restartSecondsMax())));
  if (isServing) controls.observe('upgraded', `the next version runs on ${role.nodes.join(', ')}`);
  await cluster.heal('upgrade');
}
