/** Prepares the trigger that leads the nodes to the point of a step. */
import { harshestState } from '../../../core/faults/point-states.ts';
import type { StepControls } from '../../controls.ts';
import { prepareAction } from '../actions.ts';
import { lagFollower } from '../catch-up.ts';
import { firingInBackground, prepareLoad, type Trigger } from '../triggers.ts';
import { survivesOneLoss } from '../../planner/catalogue.ts';
import type { ClusterStep, PointStep } from '../../planner/step.ts';
import { crashAtPoint } from './crash-at-point.ts';

/** A recovery has work to do, and a crash something to lose, only after some writes. */
const leadingWrites = { count: 4, secondsMax: 1 };
/** For a point that the user has named, the sweep does not know how often the load gets there. */
const unknownWaitSeconds = 15;

const nothing = async (): Promise<void> => {};

export const triggerOf = async (controls: StepControls, step: PointStep): Promise<Trigger> =>
  firingInBackground(controls, await prepare(controls, step));

async function prepare(controls: StepControls, step: PointStep): Promise<Trigger> {
  const { occasion, source } = step;
  if (occasion === 'start') return prepareStart(controls, source);
  if (occasion === 'stop') return prepareStop(controls);
  if (occasion === 'election') return prepareElection(controls);
  if (source?.fault === 'catch-up') return triggerOfStep(controls, source);
  // An action does its harm to writes that the node has applied but not yet stored.
  if (source) controls.surge();
  await writeFreshKeys(controls);
  if (source) return triggerOfStep(controls, source);
  return prepareLoad(controls, step.waitSeconds ?? unknownWaitSeconds);
}

/** For a step of which `showsCrashPoints` is true. */
export async function triggerOfStep(controls: StepControls, step: ClusterStep): Promise<Trigger> {
  return step.fault === 'action'
    ? prepareAction(controls, step)
    : lagFollower(controls, step.role!);
}

export async function writeFreshKeys(controls: StepControls): Promise<void> {
  controls.crashWrites.beforeCrash('half');
  await controls.waitForWrites(leadingWrites.count, leadingWrites.secondsMax);
}

/** Ends the nodes, by a kill or by the crash whose recovery has the point. */
async function prepareStart(controls: StepControls, source?: ClusterStep): Promise<Trigger> {
  const start = { approach: { during: 'start' }, fire: nothing } as const;
  if (source?.fault === 'crash-point') {
    const earlier = await triggerOf(controls, source);
    const choice = { name: source.state ?? harshestState, patienceMs: 1000 };
    const { dead } = await crashAtPoint(controls, source, earlier, choice);
    const finish = (): Promise<void> =>
      controls.stop('crash-point').then(() => earlier.finish(true));
    if (dead.length > 0) return { ...start, nodes: dead, finish };
    await finish();
  }
  await writeFreshKeys(controls);
  const fault = { family: 'kill', target: 'all', role: undefined };
  const nodes = controls.environment.nodesAllowing(fault);
  if (nodes.length === 0) return { ...start, nodes, finish: nothing };
  await controls.start('kill', { target: 'all', order: nodes });
  return { ...start, nodes, finish: () => controls.stop('kill') };
}

async function prepareStop(controls: StepControls): Promise<Trigger> {
  await writeFreshKeys(controls);
  const fault = { family: 'restart', target: 'all', role: undefined };
  const nodes = controls.environment.nodesAllowing(fault);
  return { nodes, approach: { during: 'stop' }, fire: nothing, finish: nothing };
}

/** Pauses each leader until it has a successor, to which it then has to yield. */
function prepareElection(controls: StepControls): Trigger {
  const { environment, timings } = controls;
  const roles = environment.faultRoles
    .filter(survivesOneLoss)
    .filter((role) => environment.nodesAllowing({ family: 'pause', target: 'leader', role })[0]);
  const seconds = roles.reduce((sum, role) => sum + timings.electionSecondsMax(role), 0);
  return {
    nodes: roles.flatMap(({ nodes }) => nodes),
    approach: { actionMs: Math.ceil(seconds * 1000) },
    async fire(_mayFail, hasEnded = () => false) {
      for (const role of roles) {
        const { leader, scope } = await controls.membersOf(role);
        if (leader === undefined || hasEnded()) continue;
        await controls.attempt('pause', { target: 'all', ...scope, order: [leader] });
        const isOver = async (): Promise<boolean> =>
          hasEnded() || ((await environment.leaderOf(role)) ?? leader) !== leader;
        await controls.waitFor(isOver, timings.electionSecondsMax(role));
        await controls.stop('pause');
      }
    },
    finish: nothing,
  };
}
