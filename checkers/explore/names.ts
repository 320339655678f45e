/**
 * Guesses the purpose of a table or column from its name. The rows alone cannot show it: an audit
 * entry for each attempt looks exactly like a double charge.
 */

/** `lastSeenAt` and `last-seen-at` both become `_last_seen_at_`. */
export const delimitedWords = (name: string): string =>
  `_${name.replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, '_')}_`.toLowerCase().replaceAll(/[\W_]+/g, '_');

/** Returns a test for any of these space-separated patterns, as a whole word or its plural. */
function hasWord(...lines: readonly string[]): (name: string) => boolean {
  const pattern = new RegExp(`_(${lines.join(' ').replaceAll(' ', '|')})s?_`);
  return (name) => pattern.test(delimitedWords(name));
}

export const isBookkeepingTable = hasWord(
  'audit[a-z]* (change|access|event)?log(?=s?_$) log_?entr(y|ies) histor[a-z]+ trail attempt trace',
  'session(?=s?_$) metric stat statistic analytic telemetry cache lock search_index revision',
);

/** Such a table counts as bookkeeping too, unless the request is about it, like `POST /events`. */
export const isMessageTable = hasWord(
  '(event|activity|activities|notification|job|task|version|visit|view)(?=s?_$)',
  'outbox queue job_record',
);

export const isBookkeepingColumn = hasWord(
  'version revision rev fence fencing epoch generation etag lock attempt retry retries tries',
  'view hit visit seen accessed updated modified position sort rank elapsed latency',
  '(login|sign_in|access|request|error)_count (deleted|archived|cancell?ed|closed)_by',
  'last_(login|sign_in|used|active|activity|access|request|error|ip)',
);

/**
 * Such a value is always masked. A JWT or a Django session encodes the current second, so it may be
 * equal in the references and differ in a trial.
 */
export const isSigned = hasWord('(session_data|token|jwt|signature)(?=_$)');

/** An extra one of these does no harm: it is an unused token, or a gap in a series of numbers. */
export const isDisposable = hasWord('(access|refresh|auth)?token(?=s?_$) nonce next seq sequence');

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
