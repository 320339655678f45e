/** How much a sweep, or one of its shards, may spend on steps at points. */
import type { SweepDepth } from '../../../core/model/sweep.ts';
import type { Occasion, PointFault, PointSource } from './point-fault.ts';

/**
 * In a candidate's `cost`, and not in measured time, so that a busy host tries the same
 * points. Each task and catch-up with points of its own adds `perSource`.
 */
export const pointBudgets = {
  first: { base: 20, perSource: 8, perPoint: 2, worthMin: 0.2 },
  reduced: { base: 70, perSource: 30, perPoint: 7, worthMin: 0.1 },
  all: { base: Infinity, perSource: Infinity, perPoint: Infinity, worthMin: 0 },
} satisfies Record<SweepDepth, object>;

/** With crash images, failed and hung calls get about as much as they do without. */
export const shareBesideImages = 0.5;

/**
 * What whole sweeps spend of `base` on each origin. The shares add up to a little more than 1,
 * because a shard cannot pass on what it does not need.
 */
const sharesOfBase = { load: 0.7, start: 0.4, stop: 0.05, election: 0.05 };
/** The steps of a catch-up cost more than those of a task. */
const catchUpFactor = 1.5;

/** What leads the nodes to a point. A step is a task or a catch-up. */
export type PointOrigin = 'load' | Occasion | PointSource;

/** A point of a recovery has the origin of the crash before it. */
export function originOf({ source, occasion }: PointFault): PointOrigin {
  return source?.fault === 'crash-point' ? originOf(source) : (source ?? occasion ?? 'load');
}

export function budgetOfSweep(steps: readonly PointFault[], depth: SweepDepth): number {
  const { base, perSource } = pointBudgets[depth];
  const sources = new Set(
    steps.flatMap(({ occasion, source }) => (occasion ? [] : (source ?? []))),
  );
  return sources.values().reduce((sum) => sum + perSource, base);
}

/** `steps` are the shard's own. */
export const budgetOfShard = (steps: readonly PointFault[], depth: SweepDepth): number =>
  new Set(steps.map(originOf))
    .values()
    .reduce((sum, origin) => sum + budgetOfOrigin(origin, depth), 0);

export function budgetOfOrigin(origin: PointOrigin, depth: SweepDepth): number {
  const { base, perSource } = pointBudgets[depth];
  if (typeof origin === 'string') return base * sharesOfBase[origin];
  return origin.fault === 'catch-up' ? perSource * catchUpFactor : perSource;
}

/**
 * Points are learned, so no other shard may know of one. Each therefore stays with the steps that
 * show it: those of a shutdown with `restart:all`, and those of a compaction with `compact`.
 */
export const bundleOfOrigin = (origin: PointOrigin): string =>
  typeof origin === 'string' ? `points of ${origin}` : origin.id;
