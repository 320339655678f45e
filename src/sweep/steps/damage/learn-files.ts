/** Finds the kinds of files that a role's nodes have, and selects the largest and the smallest. */
import { eachFile } from '../../../core/model/sweep.ts';
import type { StepEnvironment } from '../../environment.ts';
import { selectRunnable } from '../../planner/obstacles.ts';
import { interleaved } from '../../planner/order.ts';
import type { SweptSystem } from '../../planner/system.ts';
import { untriedStep, type StepSpec } from '../../step-spec.ts';
import type { SelectedSteps, Step } from '../../step.ts';

const kindsByDepth = { first: 1, reduced: 12, all: Infinity };
/** The copy of a disk is in memory. */
const diskMegabytesMax = 1024;

/** With `kindsMax`, a later step is to damage the other kinds, so nothing is listed as left out. */
export async function stepsForEachFile(
  general: StepSpec,
  cluster: SweptSystem,
  { damage }: StepEnvironment,
  kindsMax: number | undefined,
  stepFor: (pattern: string) => Step,
): Promise<SelectedSteps> {
  const { fileKinds, depth, earlySteps } = damage!;
  const { id, fault } = general.name;
  const none = (why: string): SelectedSteps => ({
    steps: [],
    notTried: kindsMax ? [] : [{ ...untriedStep(id, id, why), cause: 'impossible', steps: [id] }],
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
  // Small files hold votes, manifests and checksums, and are often read without any check.
  const bothEnds = new Set(interleaved([[...patterns], [...patterns].toReversed()]));
  const all = Array.from(bothEnds, stepFor).filter(({ name }) => !earlySteps.has(name.id));
  const { steps, notTried } = selectRunnable(all, cluster);
  if (kindsMax !== undefined) {
    const early = steps.slice(0, kindsMax);
    for (const { name } of early) earlySteps.add(name.id);
    return { steps: early, notTried: [] };
  }
  const left = steps.length - kindsByDepth[depth];
  if (left <= 0) return { steps, notTried };
  const label = `${fault} in ${left} of ${steps.length} kinds of files`;
  return {
    steps: steps.slice(0, -left),
    notTried: [
      ...notTried,
      {
        ...untriedStep(id, label, 'it needs --depth all'),
        cause: 'depth',
        steps: steps.slice(-left).map(({ name }) => name.id),
      },
    ],
  };
}
