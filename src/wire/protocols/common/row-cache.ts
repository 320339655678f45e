/**
 * Parses the JSON of rows, and gives equal rows of consecutive executions the same object. An
 * exploration keeps the rows of dozens of executions, which mostly start from the same ones.
 */
import type { Row } from '../../../core/model/explore.ts';
import { parseExactly } from './ledger.ts';

export class RowCache {
  #current = new Map<string, Row>();
  #previous = new Map<string, Row>();

  parse(json: string): Row {
    const row = this.#current.get(json) ?? this.#previous.get(json) ?? (parseExactly(json) as Row);
    this.#current.set(json, row);
    return row;
  }

  /** Forgets the rows that have not been parsed since the last call, unless none has. */
  age(): void {
    if (this.#current.size === 0) return;
    this.#previous = this.#current;
    this.#current = new Map();
  }
}
