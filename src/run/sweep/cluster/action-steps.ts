/**
 * The steps of a maintenance task or a custom nemesis. A one-shot action is brief, so by itself it
 * rarely meets anything else. It is also repeated, interrupted, and run during a catch-up.
 */
import { isReplicated } from '../../../../nemeses/roles.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { Nemesis } from '../../../core/seams/nemesis.ts';
import { lagFollower } from './link-faults.ts';
import { slowSyncMs } from './node-faults.ts';
import type { ClusterStep, StepControls, Trigger } from './step.ts';
import { runTrigger } from './triggers.ts';

const repeatSeconds = 3;
/** A pause between runs of an action, so that none starts before the end of a catch-up is seen. */
const eventDelaySeconds = 0.25;
/** Assumed for an action that has not run by itself, as with `sweep.only`. */
const defaultActionSeconds = 0.1;

/** `roles` are those that faults may target. */
export function stepsOfNemesis(
  { family, isOneShot, runsAlone }: Nemesis,
  roles: readonly RoleNodes[],
): ClusterStep[] {
  const trigger: Trigger = async (controls) => ({
    nodes: controls.faultNodes,
    mayRepeat: true,
    async fire(mayFail) {
      await controls.start(family, controls.faultOf(family), mayFail);
      await controls.wait(isOneShot ? 0.3 : 2);
    },
    finish: () => controls.stop(family),
  });
  const stepOf = (
    suffix: string,
    fault: string,
    others: readonly string[],
    run: ClusterStep['run'],
  ): ClusterStep => ({
    step: { id: `${family}${suffix}`, fault, target: family, group: 'actions' },
    families: [family, ...others],
    run,
  });
  const alone = stepOf('', 'alone', [], (controls) => runTrigger(controls, trigger));
  if (isOneShot !== true || runsAlone === true) return [alone];
  const withKill = stepOf('+kill', 'with kill', ['kill'], (controls) =>
    killAllDuring(controls, family, trigger),
  );
  const inCatchUp = (role: RoleNodes): ClusterStep => ({
    ...stepOf('+catch-up', 'in catch-up', ['partition', 'kill'], (controls) =>
      repeatDuringCatchUp(controls, family, role),
    ),
    role,
  });
  const replicated = roles.find(
    (role) => isReplicated(role) && role.hasPeers && role.nodes.length >= 3,
  );
  return [
    { ...alone, trigger },
    stepOf('+repeat', 'repeated', [], (controls) => repeatUnderLoad(controls, family)),
    { ...withKill, crash: 'kill:all' },
    ...(replicated === undefined ? [] : [inCatchUp(replicated)]),
  ];
}

async function repeatUnderLoad(controls: StepControls, family: string): Promise<void> {
  controls.surge();
  const runOnce = async (): Promise<boolean> => {
    await controls.start(family, controls.faultOf(family), true);
    await controls.stop(family);
    return false;
  };
  await controls.waitFor(runOnce, repeatSeconds);
}

/** Kills all nodes halfway through the action. It may end only when they are back. */
async function killAllDuring(
  controls: StepControls,
  family: string,
  trigger: Trigger,
): Promise<void> {
  const prepared = await trigger(controls);
  const crash = async (): Promise<void> => {
    await controls.wait((controls.secondsOfStart(family) ?? defaultActionSeconds) / 2);
    await controls.start('kill', { target: 'all', order: prepared.nodes });
    await controls.stop('kill');
  };
  await Promise.all([prepared.fire(true), crash()]);
  await prepared.finish(true);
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
  const fault = controls.faultOf(family);
  const isLagging = (node: NodeId): boolean => catchUp.nodes.includes(node);
  const order = [
    ...fault.order.filter(isLagging),
    ...fault.order.filter((node) => !isLagging(node)),
  ];
  // On a slow disk, the action is running most of the time.
  const hasSlowDisk = controls.canInject('slow-disk');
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
