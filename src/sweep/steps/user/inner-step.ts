/** `step('kill:all')` in a scenario: performs a step of the sweep as a part of another. */
import { usageError } from '../../../core/errors.ts';
import type { StepControls } from '../../controls.ts';
import { standsForFiles } from '../damage/file-steps.ts';
import { performStep, requireCondition } from '../../perform.ts';
import { findStep, type SweptCluster } from '../../planner/plan-steps.ts';
import { allowOptions } from '../../context/arguments.ts';
import { awaitCheckpoint } from '../../context/waits.ts';
import { Unreached } from '../../unreached.ts';

export async function runInnerStep(
  controls: StepControls,
  cluster: SweptCluster,
  id: string,
  options: { readonly optional?: boolean } = {},
): Promise<void> {
  allowOptions(options, 'optional');
  const { step, whyNot } = findStep(id, cluster);
  if (step.fault === 'scenario' && step.scenario.definition)
    throw usageError(`${id} is a scenario`, 'call its run() with the context');
  if (standsForFiles(step)) throw usageError(`${id} stands for several steps`, 'name the files');
  if (whyNot !== undefined) throw new Unreached(`${id} cannot run: ${whyNot}`, { isFinal: true });
  const { missed } = await controls.asInnerStep(id, async () => {
    const ofScript = controls.activeFamilies;
    await performStep(controls, step);
    // A step need not stop a fault that was skipped, or that another nemesis has healed.
    for (const family of controls.activeFamilies) {
      if (!ofScript.includes(family)) await controls.stop(family);
    }
    controls.calmDown();
    if (controls.activeFamilies.length > 0) return;
    await awaitCheckpoint(controls, 'audit', step);
    await requireCondition(controls, step);
  });
  if (missed !== undefined && !options.optional) controls.miss(`${id}: ${missed}`);
}
