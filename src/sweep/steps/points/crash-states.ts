/**
 * Crashes the nodes at one point in each of its distinct states. The nodes are led to the point
 * anew for each, and recover and are audited in between, so the run keeps a single history.
 */
import { allKept, leavesDebris } from '../../../core/faults/crash-state.ts';
import { harshestState, type StateChoice } from '../../../core/faults/point-states.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { StepControls } from '../../controls.ts';
import { isBesideImages } from './beside-images.ts';
import { crashAtPoint, nodesAllowingCrash } from './crash-at-point.ts';
import { tornWriteOf, triggerOf, writeFreshKeys } from './occasions.ts';
import type { PointFault } from './point-fault.ts';
import type { StateOptions } from './tried-states.ts';

export async function crashInEachState(controls: StepControls, step: PointFault): Promise<void> {
  const tried: string[] = [];
  const missed: string[] = [];
  const optionsNow = async (): Promise<StateOptions | undefined> => {
    controls.triedStates.update(await controls.environment.pointStates());
    return controls.triedStates.optionsAt(step, [...tried, ...missed]);
  };
  const mayLosePower = nodesAllowingCrash(controls, step, 'power-loss').length > 0;
  const nextOf = (options: StateOptions | undefined): StateChoice | undefined =>
    options?.due.find(({ name }) => mayLosePower || name === allKept);
  let options = await optionsNow();
  let choice: StateChoice | undefined = firstChoice(step, options, mayLosePower);
  for (;;) {
    const mayTear = mayLosePower && choice.name === allKept;
    const trigger = await triggerOf(
      controls,
      mayTear ? await afterTornWrite(controls, step) : step,
    );
    const { state, keys, dead, why } = await crashAtPoint(controls, step, trigger, choice);
    await controls.faults.stop('crash-point');
    await trigger.finish(true);
    if (state === undefined) missed.push(choice.name);
    else tried.push(state);
    if (tried.length === 0) return controls.miss(why ?? 'the crash could not be confirmed');
    controls.triedStates.noteTried(step, keys);
    await controls.host.points?.noteRecovery({ ...step, state });
    options = await optionsNow();
    const { equal = [], due = [], rare = [] } = options ?? {};
    controls.record.states = {
      tried,
      equal,
      left: [...missed, ...due.map(({ name }) => name), ...rare],
    };
    const hasRoom = !step.state && tried.length + missed.length < (step.statesMax ?? Infinity);
    choice = hasRoom ? nextOf(options) : undefined;
    // A kill leaves unsynced data in the cache, where a recovery takes it for durable.
    const hadUnsynced =
      isBesideImages(step) ||
      Object.values(controls.record.states)
        .flat()
        .some((name) => name !== allKept && name !== 'names-lost');
    const needsSecond = state === allKept ? hadUnsynced : !choice && leavesDebris(state ?? '');
    if (needsSecond && mayLosePower) await losePowerAfterRecovery(controls, dead);
    if (choice === undefined || !(await controls.host.checkpoint('audit'))) return;
  }
}

/**
 * A start that follows a kill has unsynced data to lose. A kill in that start loses none, so it
 * interrupts the harder recovery from a torn write instead.
 */
async function afterTornWrite(controls: StepControls, step: PointFault): Promise<PointFault> {
  if (step.occasion !== 'start' || step.source !== undefined) return step;
  return { ...step, source: await tornWriteOf(controls) };
}

/** Another state will do too, because a start or a catch-up may pass the point only once. */
function firstChoice(
  step: PointFault,
  options: StateOptions | undefined,
  mayLosePower: boolean,
): StateChoice {
  if (step.state !== undefined) return { name: step.state };
  if (!mayLosePower) return { name: allKept };
  const [first] = options?.due ?? [];
  const isUnderLoad = step.occasion === undefined && step.source === undefined;
  if (first === undefined) return { name: harshestState };
  const recursSoon = isUnderLoad && (step.waitSeconds ?? Infinity) < 2;
  return { ...first, patienceMs: recursSoon ? 1000 : 0 };
}

async function losePowerAfterRecovery(
  controls: StepControls,
  order: readonly NodeId[],
): Promise<void> {
  if (
    !controls.environment.canInject('power-loss') ||
    !(await controls.host.checkpoint('recovery'))
  )
    return;
  await writeFreshKeys(controls);
  await controls.faults.attempt('power-loss', { target: 'all', order, state: 'data-lost' });
  await controls.faults.stop('power-loss');
}
