/** Prepares the trigger that leads the nodes to the point of a step. */
import { harshestState } from '../../../core/faults/point-states.ts';
import type { StepControls } from '../../controls.ts';
import { survivesOneLoss } from '../../planner/system.ts';
import { prepareAction } from '../actions.ts';
import { lagFollower } from '../lag-follower.ts';
import { nemesisSecondsMax } from '../node-faults.ts';
import { firingInBackground, prepareLoad, type Trigger } from '../triggers.ts';
import { crashAtPoint } from './crash-at-point.ts';
import { beforeMainSync } from './main-sync.ts';
import { pointFault, type PointFault, type PointLead, type PointSource } from './point-fault.ts';
import { pointSpecOf } from './point-spec.ts';

/** A recovery has work to do, and a crash something to lose, only after some writes. */
const leadingWrites = 4;
/** For a point that the user has named, the sweep does not know how often the load gets there. */
const unknownWaitSeconds = 15;

const nothing = async (): Promise<void> => {};

export const triggerOf = async (controls: StepControls, step: PointFault): Promise<Trigger> =>
  firingInBackground(controls, await prepareTrigger(controls, step));

export async function prepareTrigger(controls: StepControls, step: PointLead): Promise<Trigger> {
  const { occasion, source } = step;
  if (occasion === 'start') return prepareStart(controls, source);
  if (occasion === 'stop') return prepareStop(controls);
  if (occasion === 'election') return prepareElection(controls);
  if (source?.fault === 'catch-up') return triggerOfStep(controls, source);
  // An action does its harm to writes that the node has applied but not yet stored.
  if (source) controls.load.surge();
  await writeFreshKeys(controls);
  if (source?.fault === 'action') return triggerOfStep(controls, source);
  return prepareLoad(controls, step.waitSeconds ?? unknownWaitSeconds);
}

export async function triggerOfStep(controls: StepControls, source: PointSource): Promise<Trigger> {
  return source.fault === 'action'
    ? prepareAction(controls, source.id)
    : lagFollower(controls, source.role);
}

export async function writeFreshKeys(controls: StepControls): Promise<void> {
  controls.crashWrites.beforeCrash('half');
  await controls.load.requireWrites(leadingWrites);
}

/** The crash that leads to the hardest recovery; undefined if it is skipped or impossible. */
export async function tornWriteOf({ environment }: StepControls): Promise<PointFault | undefined> {
  const point = await beforeMainSync(environment, environment.faultNodes);
  const crash = point && pointFault({ way: 'crash', point, waitSeconds: 0 });
  return crash && environment.allowsStep(pointSpecOf(crash))
    ? { ...crash, state: 'torn' }
    : undefined;
}

/** Ends the nodes, by a kill or by the crash whose recovery has the point. */
async function prepareStart(
  controls: StepControls,
  source: PointFault['source'],
): Promise<Trigger> {
  const start = { approach: { during: 'start' }, fire: nothing } as const;
  if (source?.fault === 'crash-point') {
    const earlier = await triggerOf(controls, source);
    const choice = { name: source.state ?? harshestState, patienceMs: 1000 };
    const { dead } = await crashAtPoint(controls, source, earlier, choice);
    const finish = (): Promise<void> =>
      controls.faults.stop('crash-point').then(() => earlier.finish(true));
    if (dead.length > 0) return { ...start, nodes: dead, finish };
    await finish();
  }
  await writeFreshKeys(controls);
  const fault = { family: 'kill', target: 'all', role: undefined };
  const nodes = controls.environment.nodesAllowing(fault);
  if (nodes.length === 0) return { ...start, nodes, finish: nothing };
  await controls.faults.start('kill', { target: 'all', order: nodes });
  return { ...start, nodes, finish: () => controls.faults.stop('kill') };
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
    approach: { actionMs: Math.ceil(Math.min(seconds, nemesisSecondsMax) * 1000) },
    async fire(_mayFail, hasEnded = () => false) {
      for (const role of roles) {
        const { leader, scope } = await controls.membersOf(role);
        if (leader === undefined || hasEnded()) continue;
        await controls.faults.attempt('pause', { target: 'all', ...scope, order: [leader] });
        const isOver = async (): Promise<boolean> =>
          hasEnded() || ((await environment.leaderOf(role)) ?? leader) !== leader;
        await controls.lastUntil(isOver, timings.electionSecondsMax(role));
        await controls.faults.stop('pause');
      }
    },
    finish: nothing,
  };
}
