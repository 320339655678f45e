/** The results of a request in a few words: `balance=100`, `no rows`, `7 rows: id=1; id=2; …`. */

/** An ORM reads every column, and the one that matters may come late. */
export const columnsMax = 48;
export const parametersMax = 100;
const rowsMax = 3;
const resultsMax = 20;

/** Redaction finds a value's column in the result, so a name has no `=`, comma or quote. */
export const columnName = (name: string): string => name.replaceAll(/[^\w?]/g, '_') || '_';

export class Results {
  /** Of the statements that have completed. */
  text = '';
  /** Of the current statement. */
  rowCount = 0;
  #rows = '';
  #count = 0;

  /** `read` is called for the first columns of the first rows, in order. */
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
