/**
 * Turns `flipped-bit:each-file` into a step for each kind of file. That happens when its turn has
 * come, because snapshots and further segments appear only during a run.
 */
import type { FileDamageName } from '../../../core/faults/disk-damage.ts';
import type { Plan } from '../../../core/model/plan.ts';
import { stepNameOf } from '../../planner/names.ts';
import type { ClusterStep } from '../../planner/step.ts';
import { damageGroup, eachFile, fileScenario } from './scenarios.ts';

type ScenarioStep = Extract<ClusterStep, { fault: 'scenario' }>;

export const damagesDisk = (step: ClusterStep): boolean =>
  step.fault === 'scenario' && step.scenario.group === damageGroup;

export const standsForFiles = (step: ClusterStep): boolean =>
  step.fault === 'scenario' && step.target === eachFile;

/** `step` stands for files. */
export function stepForFiles(step: ClusterStep, pattern: string): ClusterStep {
  const general = step as ScenarioStep;
  const scenario = fileScenario(general.scenario.name as FileDamageName, pattern);
  return { ...general, scenario, target: pattern };
}

/** A user may name a kind of file before the sweep has seen it. */
export function fileStepNamed(
  id: string,
  all: readonly ClusterStep[],
  plan: Plan,
): ClusterStep | undefined {
  const [, prefix, pattern] = /^(.+):([\w./*-]+)$/.exec(id) ?? [];
  // `flipped-bit:all` is the step of a pattern.
  if (pattern === undefined || pattern === 'all') return undefined;
  const general = all.find((step) => stepNameOf(step, plan).id === `${prefix}:${eachFile}`);
  return general && stepForFiles(general, pattern);
}
