/** Crashes the nodes once at the point of a step, in one state. */
import { crashPointName, type CrashKind } from '../../../core/faults/crash-point.ts';
import { allKept } from '../../../core/faults/crash-state.ts';
import { evidenceOf } from '../../../core/faults/evidence.ts';
import type { StateChoice } from '../../../core/faults/point-states.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { StepControls } from '../../controls.ts';
import { startAtPoint, type Trigger } from '../triggers.ts';
import { crashAtPointOf, type PointFault } from './point-fault.ts';

export interface PointCrash {
  readonly dead: readonly NodeId[];
  /** The state of the first node that reached the point; undefined if none did. */
  readonly state: string | undefined;
  /** The keys of the states of all nodes that did. */
  readonly keys: readonly string[];
  readonly why: string | undefined;
}

/** The nodes for which the user has not skipped this kind of crash. */
export const nodesAllowingCrash = (
  { environment }: StepControls,
  step: PointFault,
  kind: CrashKind,
): readonly NodeId[] => environment.nodesAllowing(crashAtPointOf(step, kind));

/** The nodes stay dead. The caller stops the nemesis, and finishes the trigger. */
export async function crashAtPoint(
  controls: StepControls,
  step: PointFault,
  trigger: Trigger,
  choice: StateChoice,
): Promise<PointCrash> {
  const mayKill = nodesAllowingCrash(controls, step, 'kill').length > 0;
  const crash = choice.name === allKept && mayKill ? 'kill' : 'power-loss';
  const allowed = nodesAllowingCrash(controls, step, crash);
  const order = trigger.nodes.filter((node) => allowed.includes(node));
  if (order.length === 0)
    return { dead: [], state: undefined, keys: [], why: 'no node reached the point' };
  const at = crashPointName(step.point);
  // A step that the user has named keeps waiting: its action may go on in the background.
  const passesOnce = step.source !== undefined && !step.occasion && step.statesMax !== undefined;
  const fault = { target: 'all', order, at, crash, state: choice, withReplicas: true, passesOnce };
  const { value } = await startAtPoint(controls, trigger, 'crash-point', fault);
  const { after = {}, reachedBy = [], state, stateKeys = [], why } = evidenceOf(value);
  const dead = order.filter((node) => after[node] === 'dead');
  // The audit reads through this node, and makes it the leader if that is the only way.
  const suspect = order.find((node) => node === reachedBy[0]);
  if (suspect !== undefined && reachedBy.length < order.length) controls.record.suspect = suspect;
  return { dead, state: suspect && (state ?? choice.name), keys: stateKeys, why };
}
