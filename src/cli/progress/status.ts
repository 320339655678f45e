/**
 * The progress of a run on one line: its step, the rate of operations, their outcomes, the active
 * faults, and the leader if known.
 */
import type { ExploreProgress } from '../../core/seams/exploration-watch.ts';
import type { RunSnapshot } from '../../run/watch.ts';

/** The rate is the average between the two snapshots. */
export function statusLine(earlier: RunSnapshot | undefined, now: RunSnapshot): string {
  const { step, progress, leader, elapsedSeconds } = now;
  if (progress === undefined)
    return elapsedSeconds < 2 ? step : `${Math.round(elapsedSeconds)} s · ${step}`;
  const { ok, fail, info, faults } = progress;
  return [
    `${Math.round(elapsedSeconds)} s`,
    now.progress?.step ?? step,
    `${opsPerSec(earlier, now)} ops/s`,
    `${ok} ok ${fail} fail ${info} info`,
    describeActiveFaults(faults),
    ...(leader === undefined ? [] : [`leader ${leader}`]),
  ].join(' · ');
}

const barWidth = 20;

/** `7 s, about 21 s left · [#####---------------] 12 of 48 trials · buy+restock`. */
export function explorationLine(
  now: RunSnapshot,
  progress: ExploreProgress | undefined,
  limitSeconds?: number,
): string {
  const { subject, activity, tried = 0, planned = 0, secondsLeft = Infinity } = progress ?? {};
  const { step, elapsedSeconds } = now;
  const hasTimeLeft = step === 'load' || (step === 'set-up' && limitSeconds !== undefined);
  if (!hasTimeLeft) return statusLine(undefined, { ...now, progress: undefined });
  const left = describeTimeLeft(secondsLeft, (limitSeconds ?? Infinity) - elapsedSeconds);
  const time = `${Math.round(elapsedSeconds)} s${left}`;
  if (step !== 'load') return `${time} · ${step}`;
  // An exploration first sends each request alone, and then plans its trials: the races and
  // failures to try.
  if (planned === 0) return `${time} · ${activity ?? 'sending each request once'}`;
  const bar = '#'.repeat(barWidth * Math.min(1, tried / planned)).padEnd(barWidth, '-');
  return `${time} · [${bar}] ${tried} of ${planned} trials · ${activity ?? subject}`;
}

/** The estimate or the rest of the time limit, whichever is shorter. Empty without either. */
function describeTimeLeft(estimatedSeconds: number, allowedSeconds: number): string {
  const seconds = Math.max(0, Math.ceil(Math.min(estimatedSeconds, allowedSeconds)));
  if (seconds === Infinity) return '';
  const duration = seconds > 120 ? `${Math.ceil(seconds / 60)} min` : `${seconds} s`;
  return `, ${estimatedSeconds < allowedSeconds ? 'about' : 'at most'} ${duration} left`;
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
