/** The rows of a result in a few words: `balance=100`, `no rows`, `7 rows: id=1; id=2; …`. */
import { hidden, isSensitive, safeValue } from './secrets.ts';

const [rowsMax, columnsMax] = [3, 8];

export class Rows {
  count = 0;
  readonly #shown: string[] = [];
  readonly #hidesAll: boolean;
  readonly #secrets: readonly string[];

  constructor(hidesAll: boolean, secrets: readonly string[]) {
    this.#hidesAll = hidesAll;
    this.#secrets = secrets;
  }

  /** `read` is called for the first rows only. A value whose column is not known is hidden. */
  add(names: readonly string[], read: () => readonly string[]): void {
    if (++this.count > rowsMax) return;
    const values = read();
    const fields = values.slice(0, columnsMax).map((value, index) => {
      const name = names[index];
      const isHidden = this.#hidesAll || name === undefined || isSensitive(name);
      return `${name ?? '?'}=${isHidden ? hidden : safeValue(value, this.#secrets)}`;
    });
    this.#shown.push([...fields, ...(values.length > columnsMax ? ['…'] : [])].join(', '));
  }

  get text(): string {
    if (this.count === 0) return 'no rows';
    const rows = [...this.#shown, ...(this.count > rowsMax ? ['…'] : [])].join('; ');
    return this.count === 1 ? rows : `${this.count} rows: ${rows}`;
  }
}
