/** Runs the script of a step, and decides whether the step has shown what it claims. */
import type { ActiveRun } from '../run/phases/active-run.ts';
import { ScriptFaults } from './context/faults.ts';
import type { StepControls } from './controls.ts';
import type { Step } from './step.ts';
import { Unreached } from './unreached.ts';

/** Injects the step's faults and heals them, also after a timeout. */
export async function performStep(controls: StepControls, step: Pick<Step, 'run'>): Promise<void> {
  try {
    using _script = controls.inScript();
    await step.run(controls);
  } catch (error) {
    if (!(error instanceof Unreached)) throw error;
    controls.notReached(error.message, error);
    controls.driver.isHeld = false;
    controls.load.usual();
    await new ScriptFaults(controls).heal();
  }
}

/** Makes the step a miss unless its script has reported its condition. */
export function requireCondition(controls: StepControls, step?: Step): void {
  if (step?.condition !== undefined && controls.record.observed === undefined)
    controls.miss(`dsp did not observe that ${step.condition}`);
}

const lateWriteSeconds = 2;

/** A step has tested nothing if all its writes were refused, as when every lock stays taken. */
export async function requireWrite(controls: StepControls): Promise<void> {
  const { record, traffic } = controls;
  const hasWritten = (): boolean => traffic.writes > record.writesBefore;
  if (record.writesBefore > 0) await controls.load.work(lateWriteSeconds, hasWritten);
  if (traffic.hasSentWrites && !hasWritten()) controls.miss('no write succeeded');
}

/** Interprets the driver of `controls` until the script has ended. */
export async function underLoad(
  { interpreter, actions }: ActiveRun,
  { driver, environment }: StepControls,
  script: () => Promise<void>,
): Promise<void> {
  driver.begin();
  const running = script().finally(() => driver.end());
  // It is awaited below, unless the interpreter fails first.
  running.catch(() => {});
  const loading = interpreter.interpret(driver, environment.signal);
  await (actions?.during(loading) ?? loading);
  await running;
}

/**
 * An interruption rejects the step that is running, which is not a failure. The signal of `sweep`
 * also aborts after a failure, so that no script goes on.
 */
export async function untilAborted(
  ending: AbortSignal,
  sweep: (signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const ended = new AbortController();
  try {
    await sweep(AbortSignal.any([ending, ended.signal]));
  } catch (error) {
    if (!ending.aborted) throw error;
  } finally {
    ended.abort();
  }
}
