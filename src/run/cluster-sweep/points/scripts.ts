/** The script of each way in which a sweep tries a point. */
import type { StepControls } from '../controls.ts';
import type { Trigger } from '../scripts/triggers.ts';
import type { PointStep, PointWay } from '../steps/step.ts';
import { crashInEachState } from './crash-states.ts';
import { failAtPoint } from './fail-at-point.ts';
import { holdAtPoint } from './hold-at-point.ts';

/** It heals its faults, and then finishes the trigger. */
type PointScript = (controls: StepControls, step: PointStep, trigger: Trigger) => Promise<void>;

export const pointScripts: Readonly<Record<PointWay, PointScript>> = {
  crash: crashInEachState,
  fail: failAtPoint,
  hold: holdAtPoint,
};
