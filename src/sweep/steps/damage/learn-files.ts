/** Finds the kinds of files that a role's nodes have, and selects those with the most data. */
import type { StepEnvironment } from '../../environment.ts';
import { stepNameOf } from '../../planner/names.ts';
import {
  type SelectedSteps,
  selectRunnable,
  type SweptCluster,
  untriedStep,
} from '../../planner/plan-steps.ts';
import type { ClusterStep } from '../../planner/step.ts';
import { stepForFiles } from './file-steps.ts';
import { eachFile } from './scenarios.ts';

const kindsByDepth = { first: 2, reduced: 5, all: Infinity };
/** The copy of a disk is in memory. */
const diskMegabytesMax = 1024;

export async function stepsForEachFile(
  general: ClusterStep,
  cluster: SweptCluster,
  { damage }: StepEnvironment,
): Promise<SelectedSteps> {
  const { fileKinds, depth } = damage!;
  const { id, fault } = stepNameOf(general, cluster.plan);
  const none = (why: string): SelectedSteps => ({
    steps: [],
    notTried: [untriedStep(id, id, why)],
  });
  const disks = await Promise.all(general.role!.nodes.map((node) => fileKinds!.list(node)));
  const sizes = disks.map((kinds) => kinds.reduce((sum, { dataBytes }) => sum + dataBytes, 0));
  if (Math.max(...sizes) === 0) return none('the data folders are empty');
  if (Math.max(...sizes) > diskMegabytesMax * 2 ** 20)
    return none(`a disk has more than ${diskMegabytesMax} MB of data`);
  const largestFirst = disks.flat().toSorted((a, b) => b.dataBytes - a.dataBytes);
  const patterns = new Set(largestFirst.map(({ pattern }) => pattern));
  // A file of this name would be expanded without end.
  patterns.delete(eachFile);
  const all = Array.from(patterns, (pattern) => stepForFiles(general, pattern));
  const { steps, notTried } = selectRunnable(all, cluster);
  const left = steps.length - kindsByDepth[depth];
  if (left <= 0) return { steps, notTried };
  const label = `${fault} in the smallest ${left} of ${steps.length} kinds of files`;
  return {
    steps: steps.slice(0, -left),
    notTried: [...notTried, untriedStep(id, label, 'it needs --depth all')],
  };
}
