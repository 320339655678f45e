/**
 * A trigger makes nodes change their files: the load, a follower's catch-up, or an operator's
 * action. Each first runs undisturbed, which shows its calls to the disk. It then runs again for
 * each crash point that no earlier trigger has shown.
 */
import { crashPointName } from '../../../core/faults/crash-point.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { StepControls } from '../controls.ts';
import { type ClusterStep, crashIn, type CrashAtPoint } from '../steps/step.ts';

export interface Trigger {
  /** The nodes whose files will change. */
  readonly nodes: readonly NodeId[];
  /** It can fire again after it has finished. */
  readonly mayRepeat?: true;
  /** Begins the change. With `mayFail`, a crash is about to interrupt it. */
  fire(mayFail: boolean): Promise<void>;
  /** Called when all nodes are up again. Waits for the change to end, and cleans up. */
  finish(hasCrashed: boolean): Promise<void>;
}

/** The crash point must be set before the trigger fires, and that takes a call to each disk. */
const armSeconds = 0.1;

export const prepareLoad = (controls: StepControls): Trigger => ({
  nodes: controls.environment.faultNodes,
  fire: async () => controls.surge(),
  finish: async () => controls.calmDown(),
});

export async function runTrigger(trigger: Trigger): Promise<void> {
  await trigger.fire(false);
  await trigger.finish(false);
}

export async function crashAtPoint(
  controls: StepControls,
  step: ClusterStep & CrashAtPoint,
  trigger: Trigger,
): Promise<void> {
  const { point, source } = step;
  const allowed = controls.environment.nodesAllowing(crashIn(step)!);
  const order = trigger.nodes.filter((node) => allowed.includes(node));
  const fire = async (): Promise<void> => {
    await controls.wait(armSeconds);
    await trigger.fire(true);
  };
  const actionSeconds = source?.fault === 'action' ? controls.secondsOfStart(source.family) : 0;
  const actionMs = Math.ceil((actionSeconds ?? 0) * 1000);
  const crash = async (): Promise<void> => {
    const at = crashPointName(point);
    await controls.start('crash-point', { target: 'all', order, at, actionMs });
    controls.calmDown();
    await controls.stop('crash-point');
  };
  await Promise.all([crash(), fire()]);
  await trigger.finish(true);
}
