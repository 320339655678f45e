/** Which crashes at points still have to happen live in a sweep that has crash images. */
import { allKept } from '../../../core/faults/crash-state.ts';
import type { PointCandidate } from './candidates.ts';
import type { PointFault } from './point-fault.ts';
import { pointNameOf } from './point-names.ts';

/**
 * Images already cover the recovery from a torn write. So a fault in the recovery from another
 * crash is worth little if it costs this much. On a single node, such a crash costs less.
 */
const expensiveRecovery = { costMin: 5, worthFactor: 0.1 };

/**
 * `imaged` has the ids of the steps that images cover. All of an image is durable, so it cannot
 * show a recovery that trusts what a kill has left in the cache. A kill before a sync does.
 */
export const besideImages = (
  candidates: readonly PointCandidate[],
  imaged: ReadonlySet<string>,
): PointCandidate[] =>
  candidates.flatMap((candidate) => {
    const { step, cost } = candidate;
    const isExpensive =
      imaged.size > 0 && step.source?.fault === 'crash-point' && cost >= expensiveRecovery.costMin;
    const worth = candidate.worth * (isExpensive ? expensiveRecovery.worthFactor : 1);
    if (!imaged.has(pointNameOf(step).id)) return [{ ...candidate, worth }];
    if (step.point.moment !== 'before' || step.point.call !== 'sync') return [];
    return [{ ...candidate, step: { ...step, state: allKept }, worth: worth * 0.6 }];
  });

/** Whether the sweep has chosen a single state, because images have the others. */
export const isBesideImages = ({ state, statesMax }: PointFault): boolean =>
  state !== undefined && statesMax !== undefined;
