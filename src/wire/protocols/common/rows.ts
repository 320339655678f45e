/** Summarises SQL results in a few words: `balance=100`, `no rows`, `7 rows: id=1; id=2; …`. */

/**
 * How many columns of a row are shown. The limit is high because an ORM reads every column, and the
 * one that matters may come late.
 */
export const columnsMax = 48;
/** How many parameters of a statement are shown. */
export const parametersMax = 100;
/** How many rows of a statement are shown. */
const rowsMax = 3;
/** How many statements of a request appear in its summary. The last of them is only an ellipsis. */
const resultsMax = 20;

/** Removes `=`, commas and quotes, which would confuse the redaction that parses a result. */
export const columnName = (name: string): string => name.replaceAll(/[^\w?]/g, '_') || '_';

/** Collects the results of one request, which may contain several statements. */
export class ResultSummary {
  /** The summary of the statements that have completed. */
  text = '';
  /** The number of rows of the current statement. */
  rowCount = 0;
  /** The rows of the current statement that are shown, as text. */
  #shownRows = '';
  #completedStatements = 0;

  /**
   * Adds a row of `length` values. `read` is called in order, and only for values that are shown.
   */
  addRow(
    length: number,
    columns: readonly { readonly name: string }[],
    read: (index: number) => string,
  ): void {
    if (++this.rowCount > rowsMax) return;
    if (this.rowCount > 1) this.#shownRows += '; ';
    for (let i = 0; i < Math.min(length, columnsMax); i++)
      this.#shownRows += `${i > 0 ? ', ' : ''}${columns[i]?.name ?? '?'}=${read(i)}`;
    if (length > columnsMax) this.#shownRows += ', …';
  }

  /** The summary of the current statement's rows. */
  get rows(): string {
    if (this.rowCount <= 1) return this.rowCount === 0 ? 'no rows' : this.#shownRows;
    return `${this.rowCount} rows: ${this.#shownRows}${this.rowCount > rowsMax ? '; …' : ''}`;
  }

  /** Ends the current statement, and appends `text` to the summary as its result. */
  complete(text: string): void {
    if (++this.#completedStatements === 1) this.text = text;
    else if (this.#completedStatements <= resultsMax)
      this.text += this.#completedStatements < resultsMax ? `; ${text}` : '; …';
    this.#shownRows = '';
    this.rowCount = 0;
  }
}
