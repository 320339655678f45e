/** The steps at points. A sweep learns them as it runs, and a user may name one beforehand. */
import type { Step, StepDefinition } from '../../step.ts';
import { crashInEachState } from './crash-states.ts';
import { failAtPoint } from './fail-at-point.ts';
import { holdAtPoint } from './hold-at-point.ts';
import { triggerOf } from './occasions.ts';
import { pointNemeses, type PointFault } from './point-fault.ts';
import { parsePointStep } from './point-names.ts';
import { pointSpecOf } from './point-spec.ts';

export const pointSteps: StepDefinition = {
  name: 'POINT',
  // `src/explain/steps/points.ts` parses their names.
  manuals: [],
  family: 'points',
  nemeses: pointNemeses,
  steps: () => [],
  named(id, _system, all) {
    const point = parsePointStep(
      id,
      (source) => all.find(({ name }) => name.id === source)?.source,
    );
    return point && stepAtPoint(point);
  },
};

export const stepAtPoint = (point: PointFault): Step => ({
  ...pointSpecOf(point),
  async run(controls) {
    const script = point.way === 'fail' ? failAtPoint : holdAtPoint;
    if (point.way === 'crash') await crashInEachState(controls, point);
    else await script(controls, point, await triggerOf(controls, point));
    // A miss of a point that the sweep has chosen does not call for a warning.
    if (point.statesMax !== undefined && controls.record.missed !== undefined)
      controls.record.isUnreached = true;
  },
});
