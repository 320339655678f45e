/** `step('kill:all')` in a scenario: performs a step of the sweep as a part of another. */
import { usageError } from '../../../core/errors.ts';
import { isUserScenario } from '../../../core/model/scenarios.ts';
import { stepHint } from '../../../run/plan/sweep-settings.ts';
import { allowOptions } from '../../context/arguments.ts';
import { awaitCheckpoint } from '../../context/waits.ts';
import type { StepControls } from '../../controls.ts';
import { performStep, requireCondition, requireWrite } from '../../perform.ts';
import { obstacleOf } from '../../planner/obstacles.ts';
import { stepIndex } from '../../planner/plan-steps.ts';
import type { SweptSystem } from '../../planner/system.ts';
import type { Catalogue } from '../../step.ts';
import { Unreached } from '../../unreached.ts';

export async function runInnerStep(
  controls: StepControls,
  catalogue: Catalogue,
  system: SweptSystem,
  id: string,
  options: { readonly optional?: boolean } = {},
): Promise<void> {
  allowOptions(options, 'optional');
  const { all, find } = stepIndex(catalogue, system);
  const step = find(id);
  if (step === undefined)
    throw usageError(
      `"${id}" is not a step that a scenario can run`,
      stepHint(
        id,
        all.map(({ name }) => name.id),
      ),
    );
  const whyNot = obstacleOf(step, system)?.why;
  if (isUserScenario(step.name))
    throw usageError(`${id} is a scenario`, 'call its run() with the context');
  if (step.expand) throw usageError(`${id} stands for several steps`, 'name the files');
  if (whyNot !== undefined) throw new Unreached(`${id} cannot run: ${whyNot}`, { isFinal: true });
  const { missed } = await controls.asInnerStep(id, async () => {
    const ofScript = controls.faults.active;
    await performStep(controls, step);
    // A step need not stop a fault that was skipped, or that another nemesis has healed.
    for (const family of controls.faults.active) {
      if (!ofScript.includes(family)) await controls.faults.stop(family);
    }
    controls.load.usual();
    if (controls.faults.active.length > 0) return;
    await awaitCheckpoint(controls, 'audit', step);
    await requireWrite(controls);
    requireCondition(controls, step);
  });
  if (missed !== undefined && !options.optional) controls.miss(`${id}: ${missed}`);
}
