/** The steps that run a maintenance task or a custom nemesis. */
import type { NodeId } from '../../core/model/ids.ts';
import { stepName } from '../../core/model/step-id.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import type { Nemesis } from '../../core/seams/nemesis.ts';
import type { StepControls } from '../controls.ts';
import { isService, survivesOneLoss, targetRolesOf, type SweptSystem } from '../planner/system.ts';
import { performStep } from '../perform.ts';
import type { Step, StepDefinition } from '../step.ts';
import { followerBehind } from './catch-up.ts';
import { lagFollower } from './lag-follower.ts';
import { slowSyncMs } from './node-faults.ts';
import { runTrigger, type Trigger } from './triggers.ts';

/** An action is repeated for this long, and at least this often. */
const repeats = { seconds: 3, min: 3 };
/** A pause between runs of an action, so that none starts before the end of a catch-up is seen. */
const eventDelaySeconds = 0.25;
/** Assumed for an action that has not run by itself, as with `sweep.only`. */
const defaultActionSeconds = 0.1;

const killOfAll = { family: 'kill', target: 'all', role: undefined };
const columns = { repeat: 'repeated', kill: 'with kill', 'catch-up': 'in catch-up' };

/** Each nemesis is a family, so that all of them are in the first round. */
export const actionSteps: StepDefinition = {
  name: 'ACTION',
  manuals: [
    {
      ids: ['ACTION'],
      what: 'One of your [custom faults](docs/guides/scenarios.md#custom-faults) runs',
      page: 'docs/guides/scenarios.md#custom-faults',
    },
    {
      ids: ['ACTION+repeat'],
      what: 'The one-shot action ACTION is repeated for 3 s',
      page: 'docs/guides/scenarios.md#custom-faults',
    },
    {
      ids: ['ACTION+kill'],
      what: 'A kill interrupts the one-shot action ACTION',
      page: 'docs/guides/scenarios.md#custom-faults',
    },
    {
      ids: ['ACTION+catch-up'],
      what: 'ACTION runs while a follower catches up, in two rounds (one in the simulator)',
      page: 'docs/guides/scenarios.md#custom-faults',
    },
  ],
  family: 'each custom fault',
  nemeses: [],
  steps: (system) =>
    system.resolved.nemeses
      .filter((nemesis) => nemesis.drawFault !== undefined)
      .flatMap((nemesis) => stepsOfNemesis(nemesis, system)),
};

/**
 * A one-shot action is brief, so by itself it rarely meets anything else. It is also repeated,
 * interrupted, and run during a catch-up.
 */
function stepsOfNemesis(
  { family, isOneShot, runsAlone, custom }: Nemesis,
  system: SweptSystem,
): Step[] {
  const own = { family, target: 'any', role: undefined } as const;
  const cell = { id: family, fault: 'alone', target: family, group: 'actions' };
  const alone: Step = {
    name: { ...cell, ...(custom && { isCustom: true }) },
    kind: 'action',
    target: family,
    family: `action ${family}`,
    faults: [own],
    run: (controls) => runTrigger(prepareAction(controls, family)),
  };
  if (isOneShot !== true || runsAlone === true) return [{ ...alone, seconds: 8 }];

  const variant = (name: keyof typeof columns, fields: Partial<Step>): Step => ({
    ...alone,
    name: { ...cell, id: stepName([family, name]), fault: columns[name] },
    kind: stepName(['action', name]),
    ...fields,
  });
  const steps: Step[] = [
    { ...alone, source: { fault: 'action', id: family } },
    variant('repeat', { run: (controls) => repeatUnderLoad(controls, family) }),
  ];
  // The audit of a service attributes a loss to the one role that a step kills.
  if (isService(system)) return steps;
  // The kill comes after half of the time that the action took by itself.
  steps.push(
    variant('kill', {
      faults: [own, killOfAll],
      bundle: family,
      run: (controls) => killAllDuring(controls, family),
    }),
  );

  const role = targetRolesOf(system).find((each) => each.hasPeers && survivesOneLoss(each));
  if (role === undefined) return steps;
  const inCatchUp = variant('catch-up', {
    role,
    faults: [
      own,
      { family: 'partition', target: 'one', role },
      { family: 'kill', target: 'follower', role },
    ],
    optionalFaults: ['restart', 'slow-disk'],
    condition: followerBehind,
    seconds: 12,
    run: (controls) => raceWithCatchUps(controls, family, role),
  });
  return [...steps, inCatchUp];
}

export const prepareAction = (controls: StepControls, family: string): Trigger => ({
  nodes: controls.environment.faultNodes,
  approach: { actionMs: Math.ceil((controls.faults.secondsOfStart(family) ?? 0) * 1000) },
  mayRepeat: true,
  async fire(mayFail) {
    await controls.faults.start(family, controls.environment.faultOf(family), mayFail);
    await controls.wait(controls.environment.isOneShot(family) ? 0.3 : outageOfAnyRole(controls));
  },
  finish: () => controls.faults.stop(family),
});

/** A lasting fault may hit any leader. */
const outageOfAnyRole = ({ environment, timings }: StepControls): number =>
  Math.max(...environment.roles.map((role) => timings.outageSeconds(role)));

async function repeatUnderLoad(controls: StepControls, family: string): Promise<void> {
  controls.load.surge();
  const seconds = controls.stopwatch();
  for (let count = 0; count < repeats.min || seconds() < repeats.seconds; count++) {
    await controls.faults.start(family, controls.environment.faultOf(family), true);
    await controls.faults.stop(family);
    await controls.wait(0.05);
  }
}

/** Kills all nodes halfway through the action. It may end only when they are back. */
async function killAllDuring(controls: StepControls, family: string): Promise<void> {
  const trigger = prepareAction(controls, family);
  const order = controls.environment.nodesAllowing(killOfAll);
  const crash = async (): Promise<void> => {
    await controls.wait((controls.faults.secondsOfStart(family) ?? defaultActionSeconds) / 2);
    await controls.faults.start('kill', { target: 'all', order });
    await controls.faults.stop('kill');
  };
  await Promise.all([trigger.fire(true), crash()]);
  await trigger.finish(true);
}

/**
 * A snapshot tends to arrive at the same moment of the repeated action, which may be a harmless
 * one. So real nodes get a second catch-up, half a period later. The step does not depend on it.
 */
async function raceWithCatchUps(
  controls: StepControls,
  family: string,
  role: RoleNodes,
): Promise<void> {
  const { record, environment } = controls;
  await repeatDuringCatchUp(controls, family, role);
  if (!environment.isRealTime || record.missed !== undefined) return;
  if (!(await controls.host.checkpoint('audit'))) return;
  const period =
    (controls.faults.secondsOfStart(family) ?? defaultActionSeconds) + eventDelaySeconds;
  await performStep(controls, {
    run: () => repeatDuringCatchUp(controls, family, role, period / 2),
  });
  delete record.missed;
  delete record.isUnreached;
}

/**
 * Repeats the action until a follower has caught up, on that follower if it takes one node. Both
 * may replace the same files, and only a restart shows which version is on the disk.
 */
async function repeatDuringCatchUp(
  controls: StepControls,
  family: string,
  role: RoleNodes,
  delaySeconds = 0,
): Promise<void> {
  const catchUp = await lagFollower(controls, role);
  const follower = { target: 'one', order: catchUp.nodes } as const;
  const fault = controls.environment.faultOf(family);
  const isLagging = (node: NodeId): boolean => catchUp.nodes.includes(node);
  const order = [
    ...fault.order.filter(isLagging),
    ...fault.order.filter((node) => !isLagging(node)),
  ];
  // On a slow disk, the action is running most of the time.
  const hasSlowDisk = controls.environment.canInject('slow-disk');
  if (hasSlowDisk) await controls.faults.start('slow-disk', { ...follower, syncMs: slowSyncMs });
  const state = { hasCaughtUp: false };
  const repeat = async (): Promise<void> => {
    do {
      await controls.faults.start(family, { ...fault, order }, true);
      await controls.faults.stop(family);
      await controls.wait(eventDelaySeconds);
    } while (!state.hasCaughtUp);
  };
  // The kill does not wait for the action, whose next run might repair the files.
  const reconnectAndKill = async (): Promise<void> => {
    if (delaySeconds > 0) await controls.wait(delaySeconds);
    await catchUp.fire(false);
    await catchUp.finish(false);
    state.hasCaughtUp = true;
    await controls.faults.start('kill', follower);
    if (hasSlowDisk) await controls.faults.stop('slow-disk');
    await controls.faults.stop('kill');
  };
  await Promise.all([repeat(), reconnectAndKill()]);
}
