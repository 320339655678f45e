/** Reads what the search for causes needs from the folder of a failed run. */
import { type Suspects, suspectsOf } from '../../../causes/suspects.ts';
import type { RecordedLoad } from '../../../causes/translate.ts';
import type { Finding } from '../../../core/findings/verdict.ts';
import { modeTraitsOf } from '../../../core/model/mode-traits.ts';
import type { Plan } from '../../../core/model/plan.ts';
import { traitsOf } from '../../../core/model/runtime-traits.ts';
import { namesUserScenario, sweepScenario } from '../../../core/model/scenarios.ts';
import { sweepOnly } from '../../../core/model/sweep.ts';
import { namesFirstStart } from '../../../run/sweeps/first-start-marks.ts';
import type { Definitions } from '../../../run/plan/definitions.ts';
import { resolvePlan } from '../../../run/plan/plan.ts';
import { sweepsCluster } from '../../../run/plan/sweep-settings.ts';
import { readLoad } from '../../../run/recording/read-load.ts';
import { clusterFolder } from '../../../store/clusters.ts';
import { stepsToRepeat } from '../sweep-step.ts';
import type { SelectedStep } from './candidates.ts';

export interface RecordedFinding {
  readonly load: RecordedLoad;
  readonly suspects: Suspects;
  readonly selected: SelectedStep | undefined;
}

/**
 * Whether a scenario can stand for the run. It has no exact load, no actions of a service, and no
 * `--pattern`. A cluster that dsp did not start must get no faults but the recorded ones.
 */
export const suitsScenario = (plan: Plan, definitions: Definitions): boolean =>
  !traitsOf(plan.runtime).isVirtual &&
  modeTraitsOf(plan).hasClientLoad &&
  plan.schedule === undefined &&
  plan.system !== 'maelstrom' &&
  plan.given?.pattern === undefined &&
  !plan.roles?.some(({ external }) => external) &&
  sweepsCluster(resolvePlan(plan, definitions).workload);

export function readFinding(folder: string, plan: Plan, finding: Finding): RecordedFinding {
  // A first start has a new cluster, so nothing in the history has caused its failure.
  const load = namesFirstStart(finding.step ?? '')
    ? { marks: [] }
    : readLoad(clusterFolder(folder, finding.cluster));
  return {
    load,
    suspects: suspectsOf(finding, load.marks),
    selected: selectionOf(plan, finding, load),
  };
}

function selectionOf(
  { options }: Plan,
  finding: Finding,
  { marks }: RecordedLoad,
): SelectedStep | undefined {
  const steps = stepsToRepeat(finding, marks) ?? [];
  if (steps.length > 1) return { step: steps.join(', '), options: { [sweepOnly]: steps.join() } };
  const { step = '' } = finding;
  if (!namesFirstStart(step) && !namesUserScenario(step)) return undefined;
  const scenario = options[sweepScenario];
  return { step, options: scenario ? { [sweepScenario]: scenario } : { [sweepOnly]: step } };
}
