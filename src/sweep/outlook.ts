/**
 * Estimates the work that a sweep has left, for its progress. A sweep learns many of its steps as
 * it goes, so a count of the known ones would grow. This reserves their budgets from the start.
 */
import type { SweepDepth } from '../core/model/sweep.ts';
import type { WorkEstimate } from '../run/shards/division.ts';
import { learnsCrashPoints } from './planner/obstacles.ts';
import type { Share } from './planner/share.ts';
import type { SweptSystem } from './planner/system.ts';
import {
  allDepthFactor,
  firstStartSeconds,
  furtherWorkloadSeconds,
  imageTrialSeconds,
  originsIn,
  workOf,
  workOfPoints,
} from './planner/work.ts';
import { isClosing } from './step-spec.ts';
import type { Catalogue, Step } from './step.ts';
import { imageBudgets } from './steps/images/budgets.ts';
import { shareBesideImages } from './steps/points/budgets.ts';

/** What a step at a point takes of the reserve. Its own estimate is for the worst case. */
const pointSeconds = 4;
const finalReadsSeconds = 10;

export class Outlook {
  #pointReserve = 0;
  readonly #afterSteps: number;

  /** `planned` are the steps of the whole sweep, and `own` those of this shard. */
  constructor(
    { hasPoints }: Catalogue,
    system: SweptSystem,
    { planned, own }: Readonly<Record<'planned' | 'own', readonly Step[]>>,
    share: Share | undefined,
  ) {
    const { depth } = system.resolved.sweep!;
    const images = weightOf(own) === 0 ? 0 : weightOf(own) / weightOf(planned);
    let afterSteps = finalReadsSeconds + furtherWorkloadSeconds(system.plan);
    afterSteps += images * trialSeconds(depth);
    if (hasPoints && learnsCrashPoints(system)) {
      const origins = originsIn(planned).filter((origin) => share?.hasPointsOf(origin) ?? true);
      const seconds = sum(origins.map((origin) => workOfPoints(origin, depth).seconds));
      this.#pointReserve = seconds * (weightOf(planned) > 0 ? shareBesideImages : 1);
      if (share?.hasFirstStart ?? true) afterSteps += firstStartSeconds[depth];
    }
    this.#afterSteps = afterSteps;
  }

  /** The work from the beginning of `step` on. Call it once for each step. */
  workFrom(step: Step, left: readonly Step[]): number {
    // All points are tried before the closing steps.
    if (isClosing(step)) this.#pointReserve = 0;
    if (step.point) this.#pointReserve = Math.max(0, this.#pointReserve - pointSeconds);
    const steps = sum([step, ...left].map(secondsOf));
    return steps + this.#pointReserve + this.#afterSteps;
  }
}

/** The points and the trials of images that the bundles of these steps lead to. */
export function workImpliedBy(
  { hasPoints }: Catalogue,
  system: SweptSystem,
  planned: readonly Step[],
): WorkEstimate[] {
  if (!hasPoints || !learnsCrashPoints(system)) return [];
  const { depth } = system.resolved.sweep!;
  const recordings = planned.filter(({ imageWeight }) => imageWeight);
  const share = recordings.length > 0 ? shareBesideImages : 1;
  const ofPoints = originsIn(planned)
    .map((origin) => workOfPoints(origin, depth))
    .map(({ bundle, seconds }) => ({ bundle, seconds: seconds * share }));
  const ofTrials = recordings.map((step) => ({
    bundle: workOf(step).bundle,
    seconds: (trialSeconds(depth) * step.imageWeight!) / weightOf(recordings),
  }));
  return [...ofPoints, ...ofTrials];
}

const trialSeconds = (depth: SweepDepth): number =>
  Math.min(imageBudgets[depth].trials, (imageBudgets.reduced.trials * allDepthFactor) / 4) *
  imageTrialSeconds;

const secondsOf = (step: Step): number => (step.point ? pointSeconds : workOf(step).seconds);

const weightOf = (steps: readonly Step[]): number =>
  sum(steps.map(({ imageWeight = 0 }) => imageWeight));

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
