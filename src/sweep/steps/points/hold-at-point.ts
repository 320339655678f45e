/**
 * The script of a step that holds a call on one node for longer than an election. The availability
 * checker measures the outage, and judges it if the system promises a bound.
 */
import { isResponse } from '../../../../checkers/availability/error-classes.ts';
import { diskCallName } from '../../../core/faults/crash-point.ts';
import { evidenceOf } from '../../../core/faults/evidence.ts';
import { isClient, type Entry } from '../../../core/history/entry.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { patienceSeconds } from '../../../core/model/plan.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { StepControls } from '../../controls.ts';
import { survivesOneLoss } from '../../planner/system.ts';
import { awaitRequestsAt, awaitWritesElsewhere, mustAcceptWrites } from '../failover.ts';
import { startAtPoint, type Trigger } from '../triggers.ts';
import { leadersAmong } from './leaders.ts';
import type { PointFault } from './point-fault.ts';

const family = 'hung-call';
/** A stall must exceed its bound to count, and responses that were under way shorten it. */
const marginSeconds = 1;

export async function holdAtPoint(
  controls: StepControls,
  step: PointFault,
  trigger: Trigger,
): Promise<void> {
  const order = trigger.nodes;
  // In an election the leader is paused, and an action may be aimed at any node.
  const preferred = step.occasion || step.source ? [] : await leadersAmong(controls, order);
  const fault = { target: 'one', order, at: diskCallName(step.point), onlyFirst: true, preferred };
  const { value } = await startAtPoint(controls, trigger, family, fault);
  const { reachedBy = [], why } = evidenceOf(value);
  const hung = order.find((node) => node === reachedBy[0]);
  if (hung === undefined) controls.miss(why ?? 'the call could not be held');
  else
    await outlastHang(controls, hung, {
      led: preferred.includes(hung),
      isOnlyHungDisk: step.point.call !== 'line' && !step.occasion && !step.source,
    });
  await controls.faults.stop(family);
  await trigger.finish(true);
}

async function outlastHang(
  controls: StepControls,
  hung: NodeId,
  { led, isOnlyHungDisk }: { readonly led: boolean; readonly isOnlyHungDisk: boolean },
): Promise<void> {
  const { environment, timings } = controls;
  const { listeners, stallSecondsMax } = environment;
  const role = environment.faultRoles.find(({ nodes }) => nodes.includes(hung))!;
  let silentSeconds = controls.stopwatch();
  const noteResponse = (entry: Entry): void => {
    if (isClient(entry.process) && isResponse(entry)) silentSeconds = controls.stopwatch();
  };
  listeners.add(noteResponse);
  await controls.wait(timings.outageSeconds(role) + (survivesOneLoss(role) ? marginSeconds : 0));
  if (stallSecondsMax !== undefined && role.nodes.length > 1) {
    const limitSeconds = stallSecondsMax + marginSeconds;
    const isDecided = (): boolean =>
      silentSeconds() < marginSeconds / 2 || silentSeconds() > limitSeconds;
    await controls.lastUntil(isDecided, limitSeconds);
  }
  listeners.delete(noteResponse);
  if (isOnlyHungDisk) await requireWritesDespite(controls, role, hung);
  if (!led || ((await environment.leaderOf(role)) ?? hung) === hung) return;
  // A replaced leader may go on serving reads, which only its successor's writes show to be stale.
  if ((await awaitWritesElsewhere(controls, role, hung)) > 0 && role.servesClients)
    await awaitRequestsAt(controls, hung);
}

/** Holds the role to the promise that it survives a hung disk. */
async function requireWritesDespite(
  controls: StepControls,
  role: RoleNodes,
  hung: NodeId,
): Promise<void> {
  const { environment, record } = controls;
  const { survives, failover } = environment.promises;
  if (
    !survives?.includes('hung-disk') ||
    role.nodes.length < 2 ||
    !mustAcceptWrites(controls, role)
  )
    return;
  const seconds = typeof failover === 'object' ? failover.seconds : patienceSeconds;
  record.promises.add('hung-disk');
  const goesOn = await controls.load.waitForWrites(
    1,
    seconds + environment.operationTimeoutSeconds,
  );
  if (goesOn || controls.mustStop()) return;
  const summary = `no write was accepted for ${seconds} s while the disk of ${hung} hung`;
  environment.reportBreach('blocked-by-disk', role, summary);
}
