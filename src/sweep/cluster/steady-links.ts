/**
 * Suspends the simulator's random connection resets during a scenario. They would drop the messages
 * that it holds, and fail the few requests that it sends.
 */
import { randomResets } from '../../core/model/simulated-record.ts';
import type { ActiveRun } from '../../run/phases/active-run.ts';
import type { StepControls } from '../controls.ts';
import type { StepSpec } from '../step-spec.ts';

/** Time to replace a connection that has just been reset. */
const reconnectSeconds = 0.5;

export const needsSteadyLinks = ({ cluster }: ActiveRun, step: StepSpec): boolean =>
  cluster.allowResets !== undefined && step.name.isScenario === true && step.kind !== 'storm';

export async function withSteadyLinks(
  { cluster, interpreter }: ActiveRun,
  controls: StepControls,
  perform: () => Promise<void>,
): Promise<void> {
  const allowResets = (areAllowed: boolean): void => {
    cluster.allowResets!(areAllowed);
    interpreter.note(randomResets, { areAllowed });
  };
  allowResets(false);
  await controls.wait(reconnectSeconds);
  await perform();
  // No mark of a step may follow the load.
  controls.environment.signal.throwIfAborted();
  allowResets(true);
}
