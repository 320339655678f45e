/** Summarises SQL results in a few words: `balance=100`, `no rows`, `7 rows: id=1; id=2; …`. */

/** An ORM reads every column, and the one that matters may come late. */
export const columnsMax = 48;
export const parametersMax = 100;
const rowsMax = 3;
const resultsMax = 20;

/** Removes `=`, commas and quotes, which would confuse the redaction that parses a result. */
export const columnName = (name: string): string => name.replaceAll(/[^\w?]/g, '_') || '_';

/** Collects the results of one request, which may contain several statements. */
export class ResultSummary {
  /** The summary of the statements that have completed. */
  text = '';
  /** The number of rows of the current statement. */
  rowCount = 0;
  #rows = '';
  #count = 0;

  /**
   * Adds a row of `length` values. `read` is called in order, and only for values that are shown.
   */
  addRow(
    length: number,
    columns: readonly { readonly name: string }[],
    read: (index: number) => string,
  ): void {
    if (++this.rowCount > rowsMax) return;
    if (this.rowCount > 1) this.#rows += '; ';
    for (let i = 0; i < Math.min(length, columnsMax); i++)
      this.#rows += `${i > 0 ? ', ' : ''}${columns[i]?.name ?? '?'}=${read(i)}`;
    if (length > columnsMax) this.#rows += ', …';
  }

  get rows(): string {
    if (this.rowCount <= 1) return this.rowCount === 0 ? 'no rows' : this.#rows;
    return `${this.rowCount} rows: ${this.#rows}${this.rowCount > rowsMax ? '; …' : ''}`;
  }

  complete(text: string): void {
    if (++this.#count === 1) this.text = text;
    else if (this.#count <= resultsMax) this.text += this.#count < resultsMax ? `; ${text}` : '; …';
    this.#rows = '';
    this.rowCount = 0;
  }
}
