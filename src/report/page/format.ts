/** Formats durations, times, counts and sizes for display. */
import type { Report } from '../model.ts';
import type { Mark } from '../time-model.ts';

/** A history without timestamps is measured in entries, each stored as 1000 µs. */
let clock: Report['clock'] = 'time';

/** Sets the unit of all times. It must be called before anything is drawn. */
export const setTimeUnit = (unit: Report['clock']): void => void (clock = unit);

/** `850 µs`, `12.3 ms`, `1.25 s`: three digits are enough for comparing. */
export function formatDuration(us: number): string {
  if (clock === 'entries') return us === 1000 ? '1 entry' : `${threeDigits(us / 1000)} entries`;
  // Values that would round up to 1000 use the next unit.
  if (us < 999.5) return `${threeDigits(us)} µs`;
  if (us < 999_500) return `${threeDigits(us / 1000)} ms`;
  return `${threeDigits(us / 1e6)} s`;
}

/** A moment of the run, in seconds; `stepUs` is the precision. */
export function formatTime(us: number, stepUs = 1000): string {
  if (clock === 'entries') return `entry ${threeDigits(us / 1000)}`;
  // As many decimals as tell two steps apart. The 1e-9 absorbs rounding errors of the logarithm.
  const decimals = Math.max(0, Math.min(6, Math.ceil(-Math.log10(stepUs / 1e6) - 1e-9)));
  return `${(us / 1e6).toFixed(decimals)} s`;
}

const observedStepUs = 10_000;

/** `at 1.234 s`, or `by 1.24 s` for an observed event, whose time is an upper bound. */
export const markTime = ({ timeUs, seen }: Mark, stepUs?: number): string =>
  seen
    ? `by ${formatTime(Math.ceil(timeUs / observedStepUs) * observedStepUs, observedStepUs)}`
    : `at ${formatTime(timeUs, stepUs)}`;

/** The lines of an event's tooltip. */
export const markLines = (mark: Mark, stepUs?: number): string[] => [
  `${mark.node}: ${mark.event}`,
  ...(mark.description === '' ? [] : [mark.description]),
  markTime(mark, stepUs),
  ...(mark.seen ? [`source: ${mark.seen.source}`] : []),
];

export const observedTimesHint =
  'Events and leaders are drawn when dsp saw them in a status or a log. They may have happened earlier, and some may be missing.';

export const formatCount = (n: number): string => n.toLocaleString('en');

/** `1 operation`, `2 operations`. */
export const countWithNoun = (n: number, noun: string): string =>
  `${formatCount(n)} ${noun}${n === 1 ? '' : 's'}`;

/** `640 B`, `12 kB`, `3.4 MB`. */
export function formatBytes(n: number): string {
  if (n < 1000) return `${n} B`;
  return n < 1e6 ? `${threeDigits(n / 1000)} kB` : `${threeDigits(n / 1e6)} MB`;
}

function threeDigits(value: number): string {
  if (value === 0) return '0';
  const decimals = Math.max(0, 2 - Math.floor(Math.log10(Math.abs(value))));
  return String(Number(value.toFixed(Math.min(decimals, 3))));
}

/** Returns about `max` ticks for a time axis, at a step of 1, 2 or 5 times a power of ten. */
export function ticks(
  startUs: number,
  endUs: number,
  max: number,
): { stepUs: number; at: number[] } {
  const rough = Math.max(1, (endUs - startUs) / Math.max(1, max));
  const power = 10 ** Math.floor(Math.log10(rough));
  const stepUs = [1, 2, 5, 10].map((n) => n * power).find((step) => step >= rough)!;
  const first = Math.ceil(startUs / stepUs);
  const length = Math.max(0, Math.floor(endUs / stepUs) - first + 1);
  return { stepUs, at: Array.from({ length }, (_, i) => (first + i) * stepUs) };
}
