/**
 * The progress of many runs on one line: how many are done, how many were not valid, the rate, and
 * the remaining time.
 */
import type { ProgressSnapshot } from '../progress/snapshot.ts';

export interface CampaignProgress extends ProgressSnapshot {
  /** The finished runs, including the earlier ones of a resumed campaign. */
  readonly finished: number;
  /** The runs that finished since this process started. */
  readonly finishedNow: number;
  /** Undefined until it can be estimated. */
  readonly planned: number | undefined;
  readonly failed: number;
  /** The runs in progress on queue workers; only with a queue. */
  readonly active?: number | undefined;
}

/**
 * Formats the progress line. It ignores the previous snapshot: the rate is the average since this
 * process started, because the duration of runs varies widely.
 */
export function manyRunsLine(_: CampaignProgress | undefined, now: CampaignProgress): string {
  const { finished, finishedNow, planned, failed, elapsedSeconds } = now;
  const perSecond = elapsedSeconds > 0 ? finishedNow / elapsedSeconds : 0;
  const secondsLeft =
    planned === undefined || finishedNow === 0 ? undefined : (planned - finished) / perSecond;
  return [
    planned === undefined ? `${finished} runs` : `${finished} of ${planned} runs`,
    `${Math.round(perSecond * 60)} a minute`,
    `${failed} not valid`,
    ...(now.active === undefined ? [] : [`${now.active} in progress`]),
    ...(secondsLeft === undefined ? [] : [`${roughDuration(secondsLeft)} left`]),
  ].join(' · ');
}

/** `45 s`, `12 min`, `3 h 5 min`, `84 h`. */
export function roughDuration(seconds: number): string {
  const minutes = Math.round(seconds / 60);
  if (seconds < 100) return `${Math.round(seconds)} s`;
  if (minutes >= 600) return `${Math.round(minutes / 60)} h`;
  return minutes < 100 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}
