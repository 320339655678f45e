/**
 * A trigger leads nodes to their points: the load, a start, a shutdown, an election, a follower's
 * catch-up, or an operator's action. It runs again for each fault at one of those points.
 */
import type { PointApproach } from '../../../nemeses/reach-point.ts';
import type { Entry } from '../../core/history/entry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { StepControls } from '../controls.ts';

export interface Trigger {
  /** The nodes whose files will change. */
  readonly nodes: readonly NodeId[];
  /** Further fields for the fault at the point. */
  readonly approach?: PointApproach;
  /** It can fire again after it has finished. */
  readonly mayRepeat?: true;
  /**
   * Begins the change. With `mayFail`, a fault is about to interrupt it, and `hasEnded` returns
   * whether that fault has stopped waiting for its point.
   */
  fire(mayFail: boolean, hasEnded?: () => boolean): Promise<void>;
  /** Called when all nodes are up again. Waits for the change to end, and cleans up. */
  finish(hasCrashed: boolean): Promise<void>;
}

/** The trap must be set before the trigger fires, and that takes a call to each disk. */
export const armSeconds = 0.1;

export const prepareLoad = (controls: StepControls, waitSeconds = 0): Trigger => ({
  nodes: controls.environment.faultNodes,
  approach: { actionMs: Math.ceil(waitSeconds * 1000) },
  async fire(_mayFail, hasEnded) {
    if (hasEnded?.() !== true) controls.load.surge();
  },
  finish: async () => controls.load.usual(),
});

export async function runTrigger(trigger: Trigger): Promise<void> {
  await trigger.fire(false);
  await trigger.finish(false);
}

/**
 * Adapts a trigger for `startAtPoint`. It fires once the trap is set. What it starts may go on
 * until the nodes are back, so only `finish` waits for that.
 */
export function firingInBackground(controls: StepControls, trigger: Trigger): Trigger {
  let firing = Promise.resolve();
  return {
    ...trigger,
    async fire(mayFail, hasEnded) {
      firing = controls.wait(armSeconds).then(() => trigger.fire(mayFail, hasEnded));
      // After an interruption, `finish` is not called.
      firing.catch(() => {});
    },
    finish: (hasCrashed) => firing.then(() => trigger.finish(hasCrashed)),
  };
}

/** Starts a fault that waits for its point, fires the trigger, and returns the completion. */
export async function startAtPoint(
  controls: StepControls,
  trigger: Trigger,
  family: string,
  fault: object,
): Promise<Entry> {
  let hasEnded = false;
  await trigger.fire(true, () => hasEnded);
  const completion = await controls.faults.attempt(family, { ...fault, ...trigger.approach });
  hasEnded = true;
  controls.load.usual();
  return completion;
}
