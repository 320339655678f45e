/** Patterns for timestamps in a service's data, which `dsp explore` ignores in its comparisons. */

/**
 * A time after an ISO date (`2026-12-25T20:02:08Z`) or an HTTP date (`Fri, 25 Dec 2026 20:02:08`),
 * or a time alone (`20:02:08.439`).
 */
export const timeAsText =
  /(\d{4}[-/]\d\d[-/]\d\d[T ]|\w{3}, \d\d? \w{3} \d{4} )\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d(:?\d\d)?)?|\b\d\d:\d\d:\d\d(\.\d+)?/g;
/** A Unix time from 2023 to 2049, in seconds, milliseconds, microseconds or nanoseconds. */
export const timeAsNumber = /(?<![\da-z.])(1[7-9]|2[0-4])\d{8}(\d{3}){0,3}(\.\d+)?(?![\da-z])/gi;
