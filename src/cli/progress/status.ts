/**
 * The progress of a run on one line: its step, the rate of operations, their outcomes, the active
 * faults, and the leader if known.
 */
import type { ExploreProgress } from '../../core/seams/exploration-watch.ts';
import type { RunSnapshot } from '../../run/watch.ts';
import { barText, timeText } from './bar.ts';

/** The rate is the average between the two snapshots. */
export function statusLine(earlier: RunSnapshot | undefined, now: RunSnapshot): string {
  const { step, progress, elapsedSeconds } = now;
  if (progress === undefined)
    return elapsedSeconds < 2 ? step : `${timeText(elapsedSeconds)} · ${step}`;
  return [timeText(elapsedSeconds), step, ...loadFigures(earlier, now)].join(' · ');
}

export function loadFigures(earlier: RunSnapshot | undefined, now: RunSnapshot): string[] {
  if (now.progress === undefined) return [];
  const { ok, fail, info, faults } = now.progress;
  return [
    `${opsPerSec(earlier, now)} ops/s`,
    `${ok} ok ${fail} fail ${info} info`,
    describeActiveFaults(faults),
    ...(now.leader === undefined ? [] : [`leader ${now.leader}`]),
  ];
}

/** `7 s, about 21 s left · [#####---------------] 12 of 48 trials · buy+restock`. */
export function explorationLine(
  now: RunSnapshot,
  progress: ExploreProgress | undefined,
  limitSeconds = Infinity,
): string {
  const { subject, activity, tried = 0, planned = 0, secondsLeft = Infinity } = progress ?? {};
  const { step, elapsedSeconds } = now;
  const hasTimeLeft = step === 'load' || (step === 'set-up' && limitSeconds < Infinity);
  if (!hasTimeLeft) return statusLine(undefined, { ...now, progress: undefined });
  const time = timeText(elapsedSeconds, secondsLeft, limitSeconds - elapsedSeconds);
  if (step !== 'load') return `${time} · ${step}`;
  // An exploration first sends each request alone, and then plans its trials: the races and
  // failures to try.
  if (planned === 0) return `${time} · ${activity ?? 'sending each request once'}`;
  return `${time} · ${barText(tried / planned)} ${tried} of ${planned} trials · ${activity ?? subject}`;
}

function opsPerSec(earlier: RunSnapshot | undefined, now: RunSnapshot): number {
  const seconds = now.elapsedSeconds - (earlier?.elapsedSeconds ?? 0);
  const operations = (now.progress?.operations ?? 0) - (earlier?.progress?.operations ?? 0);
  return seconds > 0 ? Math.round(operations / seconds) : 0;
}

type Faults = NonNullable<RunSnapshot['progress']>['faults'];

/** A fault that may or may not be active has a question mark. */
function describeActiveFaults(faults: Faults): string {
  const families = Object.entries(faults).map(
    ([family, { certain }]) => `${family}${certain ? '' : '?'}`,
  );
  return families.length === 0 ? 'no fault' : `fault: ${families.join(', ')}`;
}
