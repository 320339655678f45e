/** Which crashes at points still have to happen live in a sweep that has crash images. */
import { allKept } from '../../../core/faults/crash-state.ts';
import type { PointCandidate } from './candidates.ts';
import type { PointFault } from './point-fault.ts';
import { pointNameOf } from './point-names.ts';

/**
 * `imaged` has the ids of the steps that images cover. All of an image is durable, so it cannot
 * show a recovery that trusts what a kill has left in the cache. A kill before a sync does.
 */
export const besideImages = (
  candidates: readonly PointCandidate[],
  imaged: ReadonlySet<string>,
): PointCandidate[] =>
  candidates.flatMap((candidate) => {
    const { step, worth } = candidate;
    if (!imaged.has(pointNameOf(step).id)) return [candidate];
    if (step.point.moment !== 'before' || step.point.call !== 'sync') return [];
    return [{ ...candidate, step: { ...step, state: allKept }, worth: worth * 0.6 }];
  });

/** Whether the sweep has chosen a single state, because images have the others. */
export const isBesideImages = ({ state, statesMax }: PointFault): boolean =>
  state !== undefined && statesMax !== undefined;
