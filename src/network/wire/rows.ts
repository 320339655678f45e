/** The rows of a result in a few words: `balance=100`, `no rows`, `7 rows: id=1; id=2; …`. */
import { redactor } from '../../core/redaction/current.ts';
import { redactSql } from '../../core/redaction/sql.ts';

const [rowsMax, columnsMax] = [3, 8];

export class Rows {
  count = 0;
  readonly #shown: string[] = [];
  readonly #sql: string;

  constructor(sql: string) {
    this.#sql = sql;
  }

  /** `read` is called for the first rows only. A value whose column is not known is hidden. */
  add(names: readonly string[], read: () => readonly string[]): void {
    if (++this.count > rowsMax) return;
    const values = read();
    const secretNames = redactor().names;
    const { aliases } = redactSql(this.#sql, 'log', secretNames, (value) => value);
    const fields = values.slice(0, columnsMax).map((value, index) => {
      const name = names[index];
      const secrecy =
        name === undefined
          ? 'always'
          : (secretNames.secrecyOf(name) ?? aliases.get(name.toLowerCase()));
      return `${name ?? '?'}=${redactor().literal(value, secrecy)}`;
    });
    this.#shown.push([...fields, ...(values.length > columnsMax ? ['…'] : [])].join(', '));
  }

  get text(): string {
    if (this.count === 0) return 'no rows';
    const rows = [...this.#shown, ...(this.count > rowsMax ? ['…'] : [])].join('; ');
    return this.count === 1 ? rows : `${this.count} rows: ${rows}`;
  }
}
