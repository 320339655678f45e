/**
 * Finds what goes on repeating without a fault.
 *
 * A loop must show within one calm stretch. A service that crashes three times after each of twenty
 * faults has crashed sixty times, and has recovered every time. The run provides that stretch: it
 * counts from its first second on, and holds back further faults while something keeps repeating.
 */
import { fields } from '../../src/core/data/fields.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { describeExit } from '../exit-marks.ts';
import { calmStretchesIn, marksWithin, type Stretch } from './calm-stretches.ts';
import { loopLimits, periodNsOf, type Series, seriesIn } from './series.ts';

export interface LoopOptions {
  /** How long the system may take to return to normal. */
  readonly boundSeconds: number;
  /** False if the user has declared that replicas need not catch up. */
  readonly catchUp: boolean;
}

/** A series, cut down to the occurrences of its first loop. */
export interface Loop extends Series {
  /** False if the system may work this way by design, and no harm was seen. */
  readonly isHarmful: boolean;
}

/** Events of the load come in bursts, and faster in a surge. */
const usualRateFactor = 5;
/** What is periodic by design does not pause for this many periods. */
const controlPeriods = 2;

export function loopsIn(evidence: readonly Entry[], options: LoopOptions): Loop[] {
  const stretches = calmStretchesIn(evidence);
  const all = seriesIn(evidence);
  return all.flatMap((series) => {
    const marks =
      spontaneousCrashes(series, stretches) ??
      stretches
        .flatMap((stretch) => runsOf(series, stretch))
        .find((run) => isLoop(series, run, options) && !isUsual(series, run, all, stretches));
    if (marks === undefined) return [];
    const { type, name, subject } = series;
    return { type, name, subject, marks, isHarmful: isHarmful(series, marks, all, stretches) };
  });
}

/**
 * A crash that came before the first fault needs none, so it is no part of a recovery. It counts
 * wherever it recurs in calm, however short the run is.
 */
function spontaneousCrashes(
  { type, marks }: Series,
  stretches: readonly Stretch[],
): Entry[] | undefined {
  if (type !== 'restart-loop' || stretches.length === 0) return undefined;
  const titleOf = (mark: Entry): string => describeExit(mark).title;
  const titles = new Set(marksWithin(marks, stretches[0]!).map(titleOf));
  const crashes = stretches
    .flatMap((stretch) => marksWithin(marks, stretch))
    .filter((mark) => titles.has(titleOf(mark)));
  return crashes.length >= loopLimits[type].countMin ? crashes : undefined;
}

/** The occurrences within the stretch, split at each long pause. */
function runsOf({ type, marks }: Series, stretch: Stretch): Entry[][] {
  const gapNsMax = loopLimits[type].gapSecondsMax * nsPerSecond;
  const runs: Entry[][] = [];
  for (const mark of marksWithin(marks, stretch)) {
    const run = runs.at(-1);
    if (run !== undefined && mark.timeNs - run.at(-1)!.timeNs <= gapNsMax) run.push(mark);
    else runs.push([mark]);
  }
  return runs;
}

const isLoop = ({ type }: Series, run: readonly Entry[], { boundSeconds }: LoopOptions): boolean =>
  run.length >= loopLimits[type].countMin &&
  run.at(-1)!.timeNs - run[0]!.timeNs >= boundSeconds * nsPerSecond;

/**
 * Whether `marks` come about as often as before the first fault, at any node: one that did not log
 * an event then may be the leader by now. No crash is by design.
 */
export function isUsual(
  { type, name }: Series,
  marks: readonly Entry[],
  all: readonly Series[],
  [beforeFaults]: readonly Stretch[],
): boolean {
  if (type === 'restart-loop' || beforeFaults === undefined) return false;
  if (beforeFaults.toNs === Infinity) return true;
  const counts = all
    .filter((series) => series.name === name)
    .map((series) => marksWithin(series.marks, beforeFaults).length);
  const usualPeriodNs = (beforeFaults.toNs - beforeFaults.fromNs) / Math.max(...counts);
  return usualPeriodNs < Infinity && usualRateFactor * periodNsOf(marks) >= usualPeriodNs;
}

/**
 * The time before the first fault is too short to show a slow rotation of leaders, or a replica
 * that is fed by snapshots. So a slow loop needs harm, or a control that rules out such a design.
 */
function isHarmful(
  series: Series,
  loop: readonly Entry[],
  all: readonly Series[],
  stretches: readonly Stretch[],
): boolean {
  if (series.type === 'restart-loop') return true;
  if (series.type === 'repeating-event') return false;
  if (longestPauseNs(series, loop[0]!, stretches) >= controlPeriods * periodNsOf(loop)) return true;
  if (series.type === 'election-loop')
    return loop.filter(({ value }) => fields(value)['wasLeaderless']).length > loop.length / 2;
  const meanwhile = { fromNs: loop[0]!.timeNs, toNs: loop.at(-1)!.timeNs };
  return !all.some(
    (other) =>
      other !== series &&
      other.name === series.name &&
      marksWithin(other.marks, meanwhile).length >= loop.length / 2,
  );
}

/** The longest calm time without an occurrence, up to `end`. */
function longestPauseNs({ marks }: Series, end: Entry, stretches: readonly Stretch[]): number {
  let longestNs = 0;
  for (const stretch of stretches) {
    const toNs = Math.min(stretch.toNs, end.timeNs);
    let { fromNs } = stretch;
    for (const { timeNs } of [...marksWithin(marks, { fromNs, toNs }), { timeNs: toNs }]) {
      longestNs = Math.max(longestNs, timeNs - fromNs);
      fromNs = timeNs;
    }
  }
  return longestNs;
}
