/** Wrong on purpose: stores that do not wait, or not for long enough. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { clockBoundWait, type MakeClockBoundWait } from './clock-bound-wait.ts';
import type { MakeUncertainClock } from './uncertain-clock.ts';

export const clockBoundWaitBugs = {
  'no-commit-wait': {
    mistake: 'acknowledges a commit as soon as it is on disk, without waiting for its time',
    shows: { under: ['clock'], as: ['external-times', 'told-times-are-over'] },
    part: (env, options) => ({
      ...clockBoundWait(env, options),
      beforeCommit: (_, then) => then(),
    }),
  },
  'no-read-wait': {
    mistake: 'serves a read of the current state immediately, although other clocks are behind',
    shows: { under: ['clock'], as: ['external-times', 'told-times-are-over'] },
    part: (env, options) => ({
      ...clockBoundWait(env, options),
      beforeRead: (_, then) => then(),
    }),
  },
} satisfies PlantedBugs<MakeClockBoundWait>;

/** Clocks that report a smaller error than they have. */
export const uncertainClockBugs = {
  'constant-epsilon': {
    mistake: "relies on the stated error of its host's clock, and never compares it with others",
    shows: { under: ['clock'], as: ['external-times'] },
    part: (env, { statedErrorMs }) => ({
      interval: () => ({
        earliestMs: env.wallNow() - statedErrorMs,
        latestMs: env.wallNow() + statedErrorMs,
      }),
      receive: () => {},
    }),
  },
} satisfies PlantedBugs<MakeUncertainClock>;
