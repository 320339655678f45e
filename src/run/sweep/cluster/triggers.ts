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
import type { ClusterStep, StepControls, Trigger } from './step.ts';

/** The crash point must be set before the trigger fires, and that takes a call to each disk. */
const armSeconds = 0.1;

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
