/** Finds the crash points that the load and the actions of a mix lead to again and again. */
import {
  type CountedDiskCall,
  type CrashPoint,
  crashPointsAround,
  diskCallName,
} from '../../../core/faults/crash-point.ts';
import type { StepControls } from '../../controls.ts';

export interface MixPoints {
  readonly ofLoad: readonly CrashPoint[];
  /** One list for each action. The nodes pass these also while the clients are idle. */
  readonly ofActions: readonly (readonly CrashPoint[])[];
}

const watchedWrites = 5;

/** Runs each action once. Without crash points, it runs nothing and finds none. */
export async function surveyPoints(
  controls: StepControls,
  actions: readonly string[],
): Promise<MixPoints> {
  const { environment, load, faults, timings, driver } = controls;
  if (!faults.declared.includes('crash-point') || !environment.canInject('crash-point'))
    return { ofLoad: [], ofActions: [] };
  const ofLoad = await pointsDuring(controls, () =>
    load.waitForWrites(watchedWrites, timings.restartSecondsMax()),
  );
  await load.hold();
  const ofActions: CrashPoint[][] = [];
  for (const family of actions) {
    const act = async (): Promise<void> => {
      await faults.attempt(family, environment.faultOf(family));
      await faults.stop(family);
    };
    ofActions.push(await pointsDuring(controls, act));
  }
  driver.isHeld = false;
  return { ofLoad, ofActions };
}

async function pointsDuring(
  { environment }: StepControls,
  work: () => Promise<unknown>,
): Promise<CrashPoint[]> {
  const callsSoFar = (): Promise<readonly CountedDiskCall[]> =>
    environment.diskCalls(environment.faultNodes);
  const before = new Map((await callsSoFar()).map((call) => [diskCallName(call), call.count]));
  await work();
  const made = (await callsSoFar()).filter(
    (call) => call.count > (before.get(diskCallName(call)) ?? 0),
  );
  return crashPointsAround(made);
}
