/**
 * Guesses the purpose of a table or column from its name, so that `dsp explore` can decide whether
 * a difference between two executions is a bug. The rows alone cannot show it: an audit entry for
 * each attempt looks exactly like a double charge.
 */

/** `lastSeenAt` and `last-seen-at` both become `_last_seen_at_`. */
export const delimitedWords = (name: string): string =>
  `_${name.replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, '_')}_`.toLowerCase().replaceAll(/[\W_]+/g, '_');

/**
 * Returns a test of whether a name contains any of these space-separated regular expressions, as a
 * whole word or its plural. The name is matched in the form of `delimitedWords`, so a pattern that
 * ends in `(?=_$)` or `(?=s?_$)` matches only the last word.
 */
function hasWord(...lines: readonly string[]): (name: string) => boolean {
  const pattern = new RegExp(`_(${lines.join(' ').replaceAll(' ', '|')})s?_`);
  return (name) => pattern.test(delimitedWords(name));
}

/**
 * Tables that record activity instead of business data. A difference in them is a warning at most.
 */
export const isBookkeepingTable = hasWord(
  'audit[a-z]* (change|access|event)?log(?=s?_$) log_?entr(y|ies) histor[a-z]+ trail attempt trace',
  'session(?=s?_$) metric stat statistic analytic telemetry cache lock search_index revision',
);

/**
 * Tables of events, jobs and messages. They count as bookkeeping too, unless the request is about
 * them, like `POST /events`.
 */
export const isMessageTable = hasWord(
  '(event|activity|activities|notification|job|task|version|visit|view)(?=s?_$)',
  'outbox queue job_record',
);

/** Columns such as version counters and access statistics, which may differ without harm. */
export const isBookkeepingColumn = hasWord(
  'version revision rev fence fencing epoch generation etag lock attempt retry retries tries',
  'view hit visit seen accessed updated modified position sort rank elapsed latency',
  '(login|sign_in|access|request|error)_count (deleted|archived|cancell?ed|closed)_by',
  'last_(login|sign_in|used|active|activity|access|request|error|ip)',
);

/**
 * Columns with signed values, which are never compared. A JWT or a Django session encodes the
 * current second, so it may look constant in two quick executions and differ in a later one.
 */
export const isSigned = hasWord('(session_data|token|jwt|signature)(?=_$)');

/** An extra one of these does no harm: it is an unused token, or a gap in a series of numbers. */
export const isDisposable = hasWord('(access|refresh|auth)?token(?=s?_$) nonce next seq sequence');

/** Columns whose numbers are amounts that requests add to or subtract from. */
export const isAmount = hasWord(
  'balance amount total stock quantity qty credit cent point price remaining available quota',
  'seat byte size',
);

/** The column's numbers identify or classify something, and are not quantities. */
export const isLabel = hasWord('(id|by|status|state|type|kind|code|number)(?=_$) is has');

/** Two new rows should not have the same value in such a column. */
export const isMeantUnique = hasWord(
  '(number|no|serial|slug|seat|code|balance|balance_after)(?=_$)',
);
