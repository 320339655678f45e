/** Runs the script of a step, and decides whether the step has shown what it claims. */
import type { StepControls } from '../controls.ts';
import { runPointStep } from '../points/scripts.ts';
import type { Scenario, ScriptContext } from '../scenarios/script.ts';
import { type ClusterStep, conditionTextOf } from '../steps/step.ts';
import { runStorm } from '../storm/storm.ts';
import { runAction } from './actions.ts';
import { killDuringCatchUp, lagFollower } from './catch-up.ts';
import { cutShape, cutSuccessiveLeaders, degradeLinks } from './link-faults.ts';
import { moveNeededNode, startWithoutNames } from './name-faults.ts';
import {
  crashNodes,
  crashOnSlowDisks,
  jumpClock,
  killNewLeader,
  pauseNodes,
  restartNodes,
  upgradeNodes,
} from './node-faults.ts';
import { runTrigger } from './triggers.ts';
import { cutRoles } from './role-cuts.ts';
import { scenarioContextOf } from '../scenarios/context/context.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';

const lateWriteSeconds = 2;

const contextOf = (controls: StepControls, role: RoleNodes): ScriptContext => ({
  ...scenarioContextOf(controls, role),
  controls,
  role,
});

/** Injects the step's faults and heals them. */
export async function performStep(controls: StepControls, step: ClusterStep): Promise<void> {
  switch (step.fault) {
    case 'kill':
    case 'power-loss':
    case 'kill-again':
      return crashNodes(controls, step);
    case 'slow-crash':
      return crashOnSlowDisks(controls, step);
    case 'pause':
      return pauseNodes(controls, step);
    case 'clock-ahead':
      return jumpClock(controls, step, 1);
    case 'clock-back':
      return jumpClock(controls, step, -1);
    case 'restart':
      return restartNodes(controls, (await controls.membersOf(step.role)).order);
    case 'upgrade':
      return upgradeNodes(controls, step.role);
    case 'partition':
      return cutShape(controls, step);
    case 'role-cut':
      return cutRoles(controls, step);
    case 'kill-successor':
      return killNewLeader(controls, step.role);
    case 'succession':
      return cutSuccessiveLeaders(controls, step.role);
    case 'catch-up':
      return runTrigger(await lagFollower(controls, step.role));
    case 'catch-up+kill':
      return killDuringCatchUp(controls, step.role);
    case 'slow-link':
    case 'flaky-link':
      return degradeLinks(controls, step.role, step.fault, step.target);
    case 'unresolved-name':
      return startWithoutNames(controls, step.role);
    case 'new-address':
      return moveNeededNode(controls, step.role);
    case 'scenario':
      return (step.scenario as Scenario).run(contextOf(controls, step.role));
    case 'storm':
      return runStorm(controls, step);
    case 'action':
      return runAction(controls, step);
    case 'crash-point':
      return runPointStep(controls, step);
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
