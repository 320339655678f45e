/** Holds back the next step while something keeps repeating, since its fault may end a loop. */
import type { ActiveRun } from '../run/phases/active-run.ts';
import { withSteadyLinks } from './cluster/steady-links.ts';
import type { StepControls } from './controls.ts';
import type { SweepState } from './state.ts';

/** Call it after a recovery, under the usual load. */
export async function watchLoops(
  run: ActiveRun,
  controls: StepControls,
  state: SweepState,
): Promise<void> {
  const suspects = state.mayContinue() ? run.loops.suspects() : [];
  if (suspects.length === 0) return;
  const watch = async (): Promise<void> => {
    // A step may leave its fault active for the next ones.
    for (const family of controls.faults.active) await controls.faults.stop(family);
    const { signal } = controls.environment;
    const violations = await run.loops.watch(suspects, signal, () => !state.mayContinue());
    for (const type of violations) state.noteViolation(type);
  };
  const hasRandomResets = run.cluster.allowResets !== undefined && run.actions === undefined;
  await (hasRandomResets ? withSteadyLinks(run, controls, watch) : watch());
}
