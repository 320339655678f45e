/** The scripts of the steps that run a maintenance task or a custom nemesis. */
import type { NodeId } from '../../core/model/ids.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import type { StepControls } from '../controls.ts';
import { type ActionFault, type ClusterStep, crashIn } from '../planner/step.ts';
import { lagFollower } from './catch-up.ts';
import { slowSyncMs } from './node-faults.ts';
import { runTrigger, type Trigger } from './triggers.ts';

const repeatSeconds = 3;
/** A pause between runs of an action, so that none starts before the end of a catch-up is seen. */
const eventDelaySeconds = 0.25;
/** Assumed for an action that has not run by itself, as with `sweep.only`. */
const defaultActionSeconds = 0.1;

type ActionStep = ClusterStep & ActionFault;

export function runAction(controls: StepControls, step: ActionStep): Promise<void> {
  switch (step.variant) {
    case 'alone':
      return runTrigger(prepareAction(controls, step));
    case 'repeat':
      return repeatUnderLoad(controls, step.family);
    case 'kill':
      return killAllDuring(controls, step);
    case 'catch-up':
      return repeatDuringCatchUp(controls, step.family, step.role);
  }
}

export const prepareAction = (
  controls: StepControls,
  { family, isOneShot }: ActionFault,
): Trigger => ({
  nodes: controls.environment.faultNodes,
  approach: { actionMs: Math.ceil((controls.secondsOfStart(family) ?? 0) * 1000) },
  mayRepeat: true,
  async fire(mayFail) {
    await controls.start(family, controls.environment.faultOf(family), mayFail);
    await controls.wait(isOneShot ? 0.3 : 2);
  },
  finish: () => controls.stop(family),
});

async function repeatUnderLoad(controls: StepControls, family: string): Promise<void> {
  controls.surge();
  const runOnce = async (): Promise<boolean> => {
    await controls.start(family, controls.environment.faultOf(family), true);
    await controls.stop(family);
    return false;
  };
  await controls.waitFor(runOnce, repeatSeconds);
}

/** Kills all nodes halfway through the action. It may end only when they are back. */
async function killAllDuring(controls: StepControls, step: ActionStep): Promise<void> {
  const trigger = prepareAction(controls, step);
  const order = controls.environment.nodesAllowing(crashIn(step)!);
  const crash = async (): Promise<void> => {
    await controls.wait((controls.secondsOfStart(step.family) ?? defaultActionSeconds) / 2);
    await controls.start('kill', { target: 'all', order });
    await controls.stop('kill');
  };
  await Promise.all([trigger.fire(true), crash()]);
  await trigger.finish(true);
}

/**
 * Repeats the action until a follower has caught up, on that follower if it takes one node. Both
 * may replace the same files, and only a restart shows which version is on the disk.
 */
async function repeatDuringCatchUp(
  controls: StepControls,
  family: string,
  role: RoleNodes,
): Promise<void> {
  const catchUp = await lagFollower(controls, role);
  const follower = { target: 'one', order: catchUp.nodes };
  const fault = controls.environment.faultOf(family);
  const isLagging = (node: NodeId): boolean => catchUp.nodes.includes(node);
  const order = [
    ...fault.order.filter(isLagging),
    ...fault.order.filter((node) => !isLagging(node)),
  ];
  // On a slow disk, the action is running most of the time.
  const hasSlowDisk = controls.environment.canInject('slow-disk');
  if (hasSlowDisk) await controls.start('slow-disk', { ...follower, syncMs: slowSyncMs });
  const state = { hasCaughtUp: false };
  const repeat = async (): Promise<void> => {
    do {
      await controls.start(family, { ...fault, order }, true);
      await controls.stop(family);
      await controls.wait(eventDelaySeconds);
    } while (!state.hasCaughtUp);
  };
  // The kill does not wait for the action, whose next run might repair the files.
  const reconnectAndKill = async (): Promise<void> => {
    await catchUp.fire(false);
    await catchUp.finish(false);
    state.hasCaughtUp = true;
    await controls.start('kill', follower);
    if (hasSlowDisk) await controls.stop('slow-disk');
    await controls.stop('kill');
  };
  await Promise.all([repeat(), reconnectAndKill()]);
}
