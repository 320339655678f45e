/** How many crash images a sweep records and tries. */
import type { SweepDepth } from '../../../core/model/sweep.ts';
import type { RecordingLimits } from '../../../core/seams/crash-images.ts';
import type { PointOrigin } from '../points/budgets.ts';

interface ImageBudget extends RecordingLimits {
  /** For a whole sweep. A shard gets the share of its recordings. */
  readonly trials: number;
  /** The load is recorded until so many seconds were `quiet`, without a new image. */
  readonly loadSeconds: { readonly quiet: number; readonly max: number };
}

export const imageBudgets: Readonly<Record<SweepDepth, ImageBudget>> = {
  first: {
    trials: 16,
    stoppedSecondsMax: 3,
    imagesPerStateMax: 1,
    lineRankMin: 1,
    loadSeconds: { quiet: 1, max: 4 },
  },
  reduced: {
    trials: 250,
    stoppedSecondsMax: 12,
    imagesPerStateMax: 3,
    lineRankMin: 0.8,
    loadSeconds: { quiet: 4, max: 12 },
  },
  all: {
    trials: Infinity,
    stoppedSecondsMax: 120,
    imagesPerStateMax: 6,
    lineRankMin: 0,
    loadSeconds: { quiet: 20, max: 60 },
  },
};

const weights: Readonly<Record<string, number>> = { load: 4, start: 3, 'catch-up': 2 };

/** Roughly how many distinct states a recording has, compared with the others. */
export const weightOf = (origin: PointOrigin): number =>
  weights[typeof origin === 'string' ? origin : origin.fault] ?? 1;

/** A trial that takes longer counts several times. That is well above what a busy host adds. */
export const quickTrialSeconds = 3;
