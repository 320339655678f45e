/**
 * The steps that come from triggers: the load, a follower's catch-up, or an operator's action. Each
 * trigger first runs undisturbed, which shows its calls to the disk. It then runs again for each
 * crash point that no earlier trigger has shown.
 */
import {
  crashKindAt,
  type CrashPoint,
  crashPointName,
  parseCrashPoint,
} from '../../../core/faults/crash-point.ts';
import type { Nemesis } from '../../../core/seams/nemesis.ts';
import type { ClusterStep, StepControls, Trigger } from './step.ts';

/** The crash point must be set before the trigger fires, and that takes a call to each disk. */
const armSeconds = 0.1;
const repeatSeconds = 3;
/** Assumed for an action that has not run by itself, as with `sweep.only`. */
const defaultActionSeconds = 0.1;

export const loadTrigger: Trigger = async (controls) => ({
  nodes: controls.faultNodes,
  fire: async () => controls.surge(),
  finish: async () => controls.calmDown(),
});

export async function runTrigger(controls: StepControls, trigger: Trigger): Promise<void> {
  const prepared = await trigger(controls);
  await prepared.fire(false);
  await prepared.finish(false);
}

/** The steps of a maintenance task or a custom nemesis. */
export function stepsOfNemesis({ family, isOneShot, runsAlone }: Nemesis): ClusterStep[] {
  const trigger: Trigger = async (controls) => ({
    nodes: controls.faultNodes,
    async fire(mayFail) {
      await controls.start(family, controls.faultOf(family), mayFail);
      await controls.wait(isOneShot ? 0.3 : 2);
    },
    finish: () => controls.stop(family),
  });
  const mayCrash = isOneShot === true && runsAlone !== true;
  const alone: ClusterStep = {
    step: { id: family, fault: 'alone', target: family, group: 'actions' },
    families: [family],
    run: (controls) => runTrigger(controls, trigger),
    ...(mayCrash && { trigger }),
  };
  const withKill: ClusterStep = {
    step: { id: `${family}+kill`, fault: 'with kill', target: family, group: 'actions' },
    families: [family, 'kill'],
    crash: 'kill:all',
    run: (controls) => killAllDuring(controls, family, trigger),
  };
  const repeated: ClusterStep = {
    step: { id: `${family}+repeat`, fault: 'repeated', target: family, group: 'actions' },
    families: [family],
    run: (controls) => repeatUnderLoad(controls, family),
  };
  return mayCrash ? [alone, repeated, withKill] : [alone];
}

/** An action is brief, so it must run many times to meet a request at the wrong moment. */
async function repeatUnderLoad(controls: StepControls, family: string): Promise<void> {
  controls.surge();
  const runOnce = async (): Promise<boolean> => {
    await controls.start(family, controls.faultOf(family), true);
    await controls.stop(family);
    return false;
  };
  await controls.waitFor(runOnce, repeatSeconds);
}

/** Kills all nodes halfway through the action. It may end only when they are back. */
async function killAllDuring(
  controls: StepControls,
  family: string,
  trigger: Trigger,
): Promise<void> {
  const prepared = await trigger(controls);
  const crash = async (): Promise<void> => {
    await controls.wait((controls.secondsOfStart(family) ?? defaultActionSeconds) / 2);
    await controls.start('kill', { target: 'all', order: prepared.nodes });
    await controls.stop('kill');
  };
  await Promise.all([prepared.fire(true), crash()]);
  await prepared.finish(true);
}

/** `source` is the step whose trigger showed the point; absent for the load. */
export function crashStep(point: CrashPoint, source?: ClusterStep): ClusterStep {
  const at = crashPointName(point);
  return {
    step: {
      id: source === undefined ? at : `${source.step.id}+${at}`,
      fault: `${point.moment}-${point.call}`,
      target: point.files,
      group: `crash points of ${source?.step.id ?? 'the load'}`,
    },
    families: ['crash-point', ...(source?.families ?? [])],
    crash: `${crashKindAt(point)}:${source?.role === undefined ? 'all' : 'follower'}`,
    async run(controls) {
      const prepared = await (source?.trigger ?? loadTrigger)(controls);
      const fire = async (): Promise<void> => {
        await controls.wait(armSeconds);
        await prepared.fire(true);
      };
      const actionSeconds = source && controls.secondsOfStart(source.step.id);
      const actionMs = Math.ceil((actionSeconds ?? 0) * 1000);
      const crash = async (): Promise<void> => {
        await controls.start('crash-point', { target: 'all', order: prepared.nodes, at, actionMs });
        controls.calmDown();
        await controls.stop('crash-point');
      };
      await Promise.all([crash(), fire()]);
      await prepared.finish(true);
    },
  };
}

/** The step with this id, if it names a crash point and one of the triggers among `steps`. */
export function crashStepNamed(id: string, steps: readonly ClusterStep[]): ClusterStep | undefined {
  const plusIndex = id.lastIndexOf('+');
  const point = parseCrashPoint(id.slice(plusIndex + 1));
  if (point === undefined) return undefined;
  if (plusIndex < 0) return crashStep(point);
  const sourceId = id.slice(0, plusIndex);
  const source = steps.find(({ step, trigger }) => step.id === sourceId && trigger !== undefined);
  return source && crashStep(point, source);
}
