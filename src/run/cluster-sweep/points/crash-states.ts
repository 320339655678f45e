/** The script of a step that crashes the nodes at a point. */
import { harshestState } from '../../../core/faults/point-states.ts';
import type { StepControls } from '../controls.ts';
import type { Trigger } from '../scripts/triggers.ts';
import type { PointStep } from '../steps/step.ts';
import { crashAtPoint } from './crash-at-point.ts';

export async function crashInEachState(
  controls: StepControls,
  step: PointStep,
  trigger: Trigger,
): Promise<void> {
  const { why } = await crashAtPoint(controls, step, trigger, {
    name: step.state ?? harshestState,
  });
  if (why !== undefined) controls.miss(why);
  await controls.stop('crash-point');
  await trigger.finish(true);
}
