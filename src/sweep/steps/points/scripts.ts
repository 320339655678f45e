/** The script of each way in which a sweep tries a point. */
import type { StepControls } from '../../controls.ts';
import type { PointStep } from '../../planner/step.ts';
import { crashInEachState } from './crash-states.ts';
import { failAtPoint } from './fail-at-point.ts';
import { holdAtPoint } from './hold-at-point.ts';
import { triggerOf } from './occasions.ts';

export async function runPointStep(controls: StepControls, step: PointStep): Promise<void> {
  if (step.way === 'crash') return crashInEachState(controls, step);
  const script = step.way === 'fail' ? failAtPoint : holdAtPoint;
  return script(controls, step, await triggerOf(controls, step));
}
