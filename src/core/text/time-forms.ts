/** Recognises the timestamps in a service's data, for the comparisons of `dsp explore`. */

/**
 * A time after an ISO date (`2026-12-25T20:02:08Z`) or an HTTP date (`Fri, 25 Dec 2026 20:02:08`),
 * or a time alone (`20:02:08.439`).
 */
const timeAsText =
  /(\d{4}[-/]\d\d[-/]\d\d[T ]|\w{3}, \d\d? \w{3} \d{4} )\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d(:?\d\d)?)?|\b\d\d:\d\d:\d\d(\.\d+)?/g;
/** A Unix time from 2023 to 2049, in seconds, milliseconds, microseconds or nanoseconds. */
const timeAsNumber = /(?<![\da-z.])(1[7-9]|2[0-4])\d{8}(\d{3}){0,3}(\.\d+)?(?![\da-z])/gi;

/** The length of the shortest time, `20:02:08`. */
export const timeLengthMin = 8;

export function replaceTimes(text: string, replacement: string): string {
  if (text.length < timeLengthMin) return text;
  return text.replaceAll(timeAsText, replacement).replaceAll(timeAsNumber, replacement);
}

/** Whether the text has a time without a fraction of a second. */
export function hasWholeSecondTime(text: string): boolean {
  const times = [...(text.match(timeAsText) ?? []), ...(text.match(timeAsNumber) ?? [])];
  return times.some((time) => !/(\.|^\d{10})0*[1-9]/.test(time));
}

/** A time without a zone may be off by this much. */
const zoneOffsetMsMax = 15 * 60 * 60 * 1000;

/** Whether a value of a timestamp column could be a reading of the clock at `wallMs`. */
export function isCurrentTime(timestamp: string, wallMs: number): boolean {
  // The zone is replaced, so that the result does not depend on that of this host.
  const ms = Date.parse(`${timestamp.slice(0, 10)}T${timestamp.slice(11, 16)}Z`);
  return Math.abs(ms - wallMs) <= zoneOffsetMsMax;
}

const halfHourMs = 30 * 60 * 1000;
/** How long before it is looked at a stamp may have been written. */
const stampAgeMsMax = 4 * 60 * 1000;

/**
 * Whether a value is a recent reading of the clock. This is stricter than `isCurrentTime`, so that
 * an expiry such as `now() + 10 minutes` is not taken for one.
 */
export function isStampOf(value: unknown, wallMs: number): boolean {
  const text = typeof value === 'string' || typeof value === 'number' ? String(value) : '';
  // A database may round its times up.
  const isRecent = (ms: number): boolean => ms <= wallMs + 1000 && ms >= wallMs - stampAgeMsMax;
  if (/^\d{10}(\d{3}){0,3}(\.\d+)?$/.test(text)) return isRecent(Number(text.slice(0, 10)) * 1000);
  const [, date, time, zone] = /^([\d-]{10})[T ]([\d:.]{8,})(Z|[+-][\d:]+)?$/.exec(text) ?? [];
  if (date === undefined) return false;
  const ms = Date.parse(`${date}T${time}${zone?.length === 3 ? `${zone}:00` : (zone ?? 'Z')}`);
  const offsetMs = zone === undefined ? Math.round((ms - wallMs) / halfHourMs) * halfHourMs : 0;
  return Math.abs(offsetMs) <= zoneOffsetMsMax && isRecent(ms - offsetMs);
}
