/**
 * Shows the timestamps of hybrid clocks as times of the run. They count microseconds since 1970,
 * and two numbers of 15 digits are hard to compare.
 */

/** Findings whose long numbers are timestamps. In any other they may be a user's values. */
const timestamped = new Set([
  'stale-snapshot',
  'times-come-from-dates',
  'times-follow-causes',
  'timestamp-before-cause',
  'timestamp-inversion',
  'told-times-are-over',
  'torn-snapshot',
  'unrepeatable-snapshot',
  'wrong-snapshot',
]);

const timestamp = /(?<![\w.])\d{15,16}(?!\w|\.\d)/g;
const usPerDay = 86_400e6;

/** The timestamp of the run's start, if a finding of this type has timestamps. */
export function timestampOrigin(type: string, startedAt: string | undefined): number | undefined {
  const startMs = Date.parse(startedAt ?? '');
  return timestamped.has(type) && !Number.isNaN(startMs) ? startMs * 1000 : undefined;
}

export const timestampsIn = (text: string): number[] => (text.match(timestamp) ?? []).map(Number);

/** `1.225813 s`, or `73 days + 1.225813 s`. No digit is lost, so different times stay different. */
export function withRunTimes(text: string, originUs: number | undefined): string {
  if (originUs === undefined) return text;
  return text.replaceAll(timestamp, (digits) => {
    const us = Number(digits) - originUs;
    const days = Math.trunc(us / usPerDay);
    const seconds = (us - days * usPerDay) / 1e6;
    if (days === 0) return `${seconds.toFixed(6)} s`;
    return `${days} days ${us < 0 ? '-' : '+'} ${Math.abs(seconds).toFixed(6)} s`;
  });
}
