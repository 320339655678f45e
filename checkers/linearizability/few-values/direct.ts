/** Chooses the search for few values (`search.ts`) where it applies, and limits its work. */
import type { Engine, SearchOutcome } from '../engine.ts';
import { jit } from '../jit/jit.ts';
import type { Problem } from '../problem.ts';
import type { Retention } from '../relax.ts';
import { searchTimeline } from './search.ts';
import { type Timeline, timelineOf } from './timeline.ts';

/**
 * Searches a weakening without building its problem, instead of `engine`. The outcome has the
 * numbers and events of `problem`, and an exact `furthestEvent`. If it is undefined or `exhausted`,
 * the engine must search.
 */
export function searchDirectly(
  engine: Engine,
  problem: Problem,
  retention: Retention,
  stepsMax: number,
): SearchOutcome | undefined {
  // The reference engine is chosen to avoid shortcuts.
  if (engine !== jit) return undefined;
  if (!timelines.has(problem)) timelines.set(problem, timelineOf(problem));
  const timeline = timelines.get(problem);
  return timeline && searchTimeline(timeline, retention, Math.min(stepsMax, directStepsMax));
}

const timelines = new WeakMap<Problem, Timeline | undefined>();

/** So few steps need no check of time or memory. Most searches take less than a hundred. */
const directStepsMax = 5000;
