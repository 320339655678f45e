/**
 * What a sweep has learned on one real cluster, for the one that replaces it. A simulated cluster
 * must follow from its plan alone, so it gets none of this.
 */
import type { Step } from './step.ts';
import type { PointKnowledge } from './steps/points/learned-points.ts';
import type { Timings } from './timings.ts';

/** Empty in the first cluster. Each one that hands over fills it. */
interface SweepMemory {
  /** The steps that were left. A fresh cluster may not show the files or calls that led to them. */
  steps?: readonly Step[];
  points?: PointKnowledge | undefined;
  timings?: Timings;
}

const memories = new WeakMap<object, SweepMemory>();

/** `key` is the run's `memoryKey`. Without one, nothing is passed on. */
export function memoryOf(key: object = {}): SweepMemory {
  if (!memories.has(key)) memories.set(key, {});
  return memories.get(key)!;
}
