/**
 * Reads and normalises the times in other tools' histories. The order of the file determines the
 * order of entries; times only add durations. They are kept only if every client entry has one.
 */
import { clientsIn, type GrowingColumns } from '../../core/history/entry-columns.ts';
import { nsPerMs, nsPerSecond } from '../../core/time.ts';

/** The time of an entry that has none, until `settleTimes`. */
export const noTime = Number.NaN;

/** Converts the field `time`: nanoseconds, or a date. */
export type TimeReader = (time: unknown) => number;

export function timeReader(): TimeReader {
  /** Nanoseconds since 1970 do not fit a number, so they are counted from the first. */
  let origin: bigint | undefined;
  return (time) => {
    if (Number.isSafeInteger(time)) return time as number;
    const ns = typeof time === 'string' ? nanosecondsIn(time) : largeNumber(time);
    return ns === undefined ? noTime : Number(ns - (origin ??= ns));
  };
}

const largeNumber = (time: unknown): bigint | undefined =>
  Number.isInteger(time) ? BigInt(time as number) : undefined;

function nanosecondsIn(text: string): bigint | undefined {
  if (/^\d{1,30}$/.test(text)) return BigInt(text);
  const [, day, clock, fraction = '', zone = 'Z'] = date.exec(text) ?? [];
  const ms = Date.parse(`${day}T${clock}${zone}`);
  if (Number.isNaN(ms)) return undefined;
  return BigInt(ms) * BigInt(nsPerMs) + BigInt(fraction.padEnd(9, '0'));
}

/** Matches anywhere in a string, because a log has its level and logger around the date. */
const date = /(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)(?:[.,](\d{1,9}))?(Z|[+-]\d\d:\d\d)?/;

/** The date in the words before an operation of a log. Whole seconds are too coarse to use. */
export const dateIn = (prefix: string): string | undefined =>
  date.exec(prefix)?.[3] === undefined ? undefined : prefix;

/**
 * Makes the times grow strictly with the entries, as checkers expect, or removes them if they are
 * incomplete or cannot be nanoseconds.
 */
export function settleTimes(columns: GrowingColumns): void {
  const { length, process, timeNs } = columns;
  if (timeNs === undefined) return;
  // The times are put back at the end, unless a check below returns early.
  columns.timeNs = undefined;
  const isOfClient = clientsIn(columns);
  let first = noTime;
  let latest = Number.NEGATIVE_INFINITY;
  // Find the first and the latest time. Give up if a client's entry has none (NaN fails the
  // comparison), or if one is too far out of order. A fault injector's entry may lack its time.
  for (let row = 0; row < length; row++) {
    const time = timeNs[row]!;
    if (Number.isNaN(time) && isOfClient[process[row]!] === 0) continue;
    if (!(time >= latest - disorderNsMax)) return;
    if (Number.isNaN(first)) first = time;
    latest = Math.max(latest, time);
  }
  // Give up if the unit does not seem to be nanoseconds.
  const isInMicroseconds = first > microsecondsSince1970.from && first < microsecondsSince1970.to;
  if (!(latest - first >= length * gapNsMin) || isInMicroseconds) return;
  // Count from the start of the test, and move each time to at least 1 ns after the previous one.
  const origin = first < 0 || first > sinceStartNsMax ? first : 0;
  let previous = first - origin - 1;
  for (let row = 0; row < length; row++) {
    const time = timeNs[row]! - origin;
    timeNs[row] = previous = time > previous ? time : previous + 1;
  }
  columns.timeNs = timeNs;
}

/**
 * How far a time may be behind an earlier entry's. Some disorder is normal, because threads take
 * the time a moment before they write their line.
 */
const disorderNsMax = nsPerSecond;
/**
 * The least average gap between entries. With less, the "times" are probably sequence numbers, or
 * in a larger unit.
 */
const gapNsMin = 1000;
/**
 * If the first time is above this, times are shifted to start at 0. Jepsen counts from the start of
 * the test, so a later first entry must count from something else.
 */
const sinceStartNsMax = 3600 * nsPerSecond;
/** The years 2008 to 2096. */
const microsecondsSince1970 = { from: 1.2e15, to: 4e15 };
