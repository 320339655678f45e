/** Runs the script of a step, and decides whether the step has shown what it claims. */
import type { StepControls } from './controls.ts';
import { runPointStep } from './steps/points/scripts.ts';
import type { Scenario, ScriptContext } from './steps/script.ts';
import { type ClusterStep, conditionTextOf } from './planner/step.ts';
import { runStorm } from './steps/storm/storm.ts';
import { runAction } from './steps/actions.ts';
import { killDuringCatchUp, lagFollower } from './steps/catch-up.ts';
import { cutShape, cutSuccessiveLeaders, degradeLinks } from './steps/link-faults.ts';
import { moveNeededNode, startWithoutNames } from './steps/name-faults.ts';
import {
  crashNodes,
  crashOnSlowDisks,
  jumpClock,
  killNewLeader,
  pauseNodes,
  upgradeNodes,
} from './steps/node-faults.ts';
import { runTrigger } from './steps/triggers.ts';
import { cutRoles } from './steps/role-cuts.ts';
import { scenarioContextOf } from './context/context.ts';
import { Unreached } from './unreached.ts';

const lateWriteSeconds = 2;

/** Injects the step's faults and heals them. */
export async function performStep(controls: StepControls, step: ClusterStep): Promise<void> {
  // These choose their own nodes, in any role.
  if (step.fault === 'storm') return runStorm(controls, step);
  if (step.fault === 'action') return runAction(controls, step);
  if (step.fault === 'crash-point') return runPointStep(controls, step);
  const context = { ...scenarioContextOf(controls, step.role), controls, role: step.role };
  try {
    await runScript(context, step);
  } catch (error) {
    if (!(error instanceof Unreached)) throw error;
    controls.notReached(error.message);
    context.load.usual();
    await context.cluster.heal();
  }
}

type StepOfRole = Exclude<ClusterStep, { readonly fault: 'storm' | 'action' | 'crash-point' }>;

async function runScript(context: ScriptContext, step: StepOfRole): Promise<void> {
  const { cluster, controls } = context;
  switch (step.fault) {
    case 'kill':
    case 'power-loss':
    case 'kill-again':
      return crashNodes(context, step);
    case 'slow-crash':
      return crashOnSlowDisks(context, step);
    case 'pause':
      return pauseNodes(context, step);
    case 'clock-ahead':
      return jumpClock(context, step, 1);
    case 'clock-back':
      return jumpClock(context, step, -1);
    case 'restart':
      return cluster.restart((await controls.membersOf(step.role)).order);
    case 'upgrade':
      return upgradeNodes(context);
    case 'partition':
      return cutShape(context, step);
    case 'role-cut':
      return cutRoles(context, step);
    case 'kill-successor':
      return killNewLeader(context);
    case 'succession':
      return cutSuccessiveLeaders(context);
    case 'catch-up':
      return runTrigger(await lagFollower(controls, step.role));
    case 'catch-up+kill':
      return killDuringCatchUp(controls, step.role);
    case 'slow-link':
    case 'flaky-link':
      return degradeLinks(context, step.fault, step.target);
    case 'unresolved-name':
      return startWithoutNames(controls, step.role);
    case 'new-address':
      return moveNeededNode(controls, step.role);
    case 'scenario':
      return (step.scenario as Scenario).run(context);
  }
}

/**
 * Called after recovery. Makes the step a miss unless its condition was seen. Any step has tested
 * nothing if all its writes were refused, as when every lock stays taken.
 */
export async function requireCondition(controls: StepControls, step?: ClusterStep): Promise<void> {
  const { environment, record, traffic } = controls;
  const hasWritten = (): boolean => traffic.writes > record.writesBefore;
  if (record.writesBefore > 0 && !(await controls.waitFor(hasWritten, lateWriteSeconds)))
    controls.miss('no write succeeded');
  if (environment.needsFirstWrite && traffic.hasSentWrites && traffic.writes === 0)
    controls.miss('no write succeeded');
  if (step === undefined || step.observes === 'write-accepted') return;
  if (environment.provesSteps && !record.observed.has(step.observes))
    controls.miss(`it was not seen that ${conditionTextOf(step)}`);
}
