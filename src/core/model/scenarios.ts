/** How plans and results name the scenarios of users. */
import type { Plan } from './plan.ts';
import { parsePlainId, kindOf, stepName } from './step-id.ts';
import type { SweepStep } from './sweep.ts';

/** The option behind `--scenario`: a file, or the name of a configured scenario. */
export const sweepScenario = 'sweep.scenario';

export const scenarioStepName = (name: string): SweepStep => ({
  id: stepName('scenario', name),
  fault: 'scenario',
  target: name,
  group: 'your scenarios',
  isScenario: true,
});

export function namesUserScenario(name: string): boolean {
  const id = parsePlainId(name);
  return kindOf(id) === 'scenario' && id.scope.length > 0;
}

export const isUserScenario = ({ fault, isScenario }: SweepStep): boolean =>
  fault === 'scenario' && isScenario === true;

export const namesScenarioFile = (selection: string): boolean =>
  /[/\\]|\.[cm]?[jt]s$/.test(selection);

/** The module that a run with these options loads, if any. */
export function scenarioFileOf({ options }: Pick<Plan, 'options'>): string | undefined {
  const selection = options[sweepScenario];
  return selection !== undefined && namesScenarioFile(selection) ? selection : undefined;
}
