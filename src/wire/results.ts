/** Reads the `result` of an exchange, in the form that the protocols write and runs store. */

/** Whether a SQL write reports a count of zero: PostgreSQL's `UPDATE 0`, or MySQL's `0 rows`. */
export const changedNoRow = (result: string): boolean =>
  /^((INSERT|UPDATE|DELETE) 0|0 rows)$/.test(result);

/** Also true of a query without rows, which may still have written by a function or in `WITH`. */
export const foundNoRow = (result = ''): boolean => result === 'no rows' || changedNoRow(result);

/**
 * Whether a search found nothing: no SQL rows in one of its statements, a nil or empty Redis reply,
 * or an HTTP 204 or empty JSON list. An insert of no row may have met a duplicate instead.
 */
export const isEmptyResult = (result: string): boolean =>
  /^204\b|^200\b.* \[\]$/.test(result) ||
  result
    .split('; ')
    .some((part) => part === 'nil' || part === '[]' || (foundNoRow(part) && part !== 'INSERT 0'));
