/**
 * Refuses counters of patterns whose order depends on what a dot means. Their invariants compare
 * decimals, for which the ballot `3.10` is below `3.9`. With fractions of one width, both meanings
 * give the same order.
 */
import type { FieldValues } from './event-fields.ts';

const counters = ['ballot', 'generation', 'version'];

/** For all nodes of a run. */
export class DottedCounters {
  /** By field, the width of its first fraction. */
  readonly #widths = new Map<string, number>();

  /** `fields` are those that were read from `valueOf`. Throws an error that says what to do. */
  check(fields: Readonly<Record<string, unknown>>, valueOf: FieldValues): void {
    for (const field of counters) {
      // A number in JSON is a decimal by definition.
      const text = typeof fields[field] === 'number' ? valueOf(field) : undefined;
      const width = typeof text === 'string' ? /^\d+\.(\d+)$/.exec(text)?.[1]!.length : undefined;
      if (width === undefined) continue;
      if ((this.#widths.get(field) ?? width) !== width)
        throw new Error(
          `${field} has values such as 3.9 and 3.10, whose order is not known; make one whole number of them in \`fields\``,
        );
      this.#widths.set(field, width);
    }
  }
}
