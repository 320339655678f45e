/** Reduces an action's items in one location to a `RecordedEffect`, without their data. */
import { present } from '../../../core/data/present.ts';
import type { RecordedEffect } from '../../../core/model/effects.ts';
import type { CallReceipt } from '../../../core/model/intent.ts';
import { redactor } from '../../../redaction/current.ts';
import type { Ownership } from './owners.ts';
import { type ItemList, type Item, withoutGenerated, withoutNumbers } from './items.ts';
import type { TableUses } from './table-use.ts';
import { isStateWord } from '../../../../checkers/intent/polls.ts';
import {
  hasNewId,
  receiptOfRepetition,
  reportsCreation,
} from '../../../../checkers/intent/responses.ts';

type Owned = NonNullable<ReturnType<Ownership['byId']['get']>>;
type Copies = Pick<
  RecordedEffect,
  'hasCopies' | 'hasTwoSenders' | 'hasTwoResults' | 'hasUnclearResults'
>;
type RowState = Pick<RecordedEffect, 'state' | 'passing' | 'sought'>;

/** A column with more states than this holds data, such as names. */
const statesMax = 8;
/** A column is generated if nearly every row has another value in it. */
const generatedShareMin = 0.9;

/** A short word stays, as does a flag or a digit. Any other value counts only as being set. */
export function stateOfValue(value: string | null): string {
  if (value === null) return 'NULL';
  if (/^(true|false|\d)$/.test(value)) return value;
  return isStateWord(value) ? `'${value}'` : 'a value';
}

export class EffectDescriber {
  readonly #collection: ItemList;
  readonly #uses: TableUses;
  readonly #stateColumns: readonly string[];
  readonly #rowStates = new Map<string, RowState>();
  /** Computed when an action first has two items, which is rare. */
  #generated: ReadonlySet<string> | undefined;

  /** `isShared` says that a row holds the ids of several actions, so it has the state of none. */
  constructor(collection: ItemList, uses: TableUses, isShared: boolean) {
    this.#collection = collection;
    this.#uses = uses;
    this.#stateColumns = collection.table && !isShared ? stateColumnsOf(collection) : [];
  }

  describe(owned: Owned): RecordedEffect {
    const countOf = (outcome: string): number | undefined =>
      owned.filter(({ item }) => item.request?.outcome === outcome).length || undefined;
    const accepted = owned.filter(
      ({ item }) => (item.request?.outcome ?? 'accepted') === 'accepted',
    );
    const { table, location } = this.#collection;
    return {
      count: accepted.length,
      ...(table
        ? this.#rowState(accepted)
        : present({ unconfirmed: countOf('unconfirmed'), failed: countOf('failed') })),
      ...(location.kind === 'call' && present({ receipt: receiptOf(accepted) })),
      ...(accepted.length > 1 && this.#copiesIn(accepted)),
    };
  }

  /** A column in which the action's rows differ has no state. */
  #rowState(owned: Owned): RowState {
    const [first, ...others] = owned.map(({ item }) => item.cells);
    const values = this.#stateColumns.map((column) => {
      const state = stateOfValue(first![column]!);
      return others.every((cells) => stateOfValue(cells[column]!) === state) ? state : '';
    });
    const name = values.join('\n');
    if (!this.#rowStates.has(name)) this.#rowStates.set(name, this.#judgeState(values));
    return this.#rowStates.get(name)!;
  }

  #judgeState(values: readonly string[]): RowState {
    const table = this.#collection.table!;
    const cells = this.#stateColumns
      .map((column, index) => [column, values[index]!] as const)
      .filter(([, state]) => state !== '');
    const columnsThat = (test: 'isPassing' | 'isSought'): string[] =>
      cells.filter((cell) => this.#uses[test](table, ...cell)).map(([column]) => column);
    return {
      state: Object.fromEntries(cells),
      passing: columnsThat('isPassing'),
      sought: columnsThat('isSought'),
    };
  }

  #copiesIn(owned: Owned): Copies {
    const groups = Map.groupBy(owned, ({ item }) => this.#contentOf(item));
    const copies = groups.values().find(areRepeated);
    if (copies === undefined) return {};
    const { table, location } = this.#collection;
    const requests = copies.flatMap(({ item }) => item.request ?? []);
    const hasTwoSenders = table
      ? this.#uses.hasTwoSenders(table, copies[0]!.via)
      : new Set(requests.map(({ from }) => from)).size > 1;
    const results = requests.map(({ result }) => result);
    const receipt = location.kind === 'call' ? receiptOfRepetition(results) : undefined;
    return {
      hasCopies: true,
      ...(hasTwoSenders && { hasTwoSenders }),
      ...(receipt === 'acted' && { hasTwoResults: true }),
      ...(receipt === 'unclear' && { hasUnclearResults: true }),
    };
  }

  /** Equal for two items that differ only in generated values. */
  #contentOf({ cells }: Item): string {
    const { table } = this.#collection;
    const generated = (this.#generated ??= table ? generatedColumns(this.#collection) : new Set());
    const masked = Object.entries(cells).map(([column, value]) => {
      if (value === null || table?.references.has(column)) return value;
      return generated.has(column) ? withoutNumbers(value) : withoutGenerated(value);
    });
    return JSON.stringify(masked);
  }
}

function receiptOf(calls: Owned): CallReceipt | undefined {
  const unkeyed = calls.filter(({ item }) => item.request?.idempotency === undefined);
  if (unkeyed.length === 0) return undefined;
  const hasActed = unkeyed.some(({ item: { request, cells } }) => {
    const result = request?.result ?? '';
    return reportsCreation(result) || hasNewId(result, Object.values(cells).join(' '));
  });
  return hasActed ? 'acted' : 'unclear';
}

/** Calls with one idempotency key are one call to their receiver. */
const areRepeated = (alike: Owned): boolean =>
  new Set(alike.map(({ item }, index) => item.request?.idempotency ?? index)).size > 1;

function stateColumnsOf({ items, location }: ItemList): string[] {
  return Object.keys(items[0]?.cells ?? {}).filter((column) => {
    if (redactor().names.secrecyIn(location.label, column) !== undefined) return false;
    const states = new Set<string>();
    for (const { cells } of items)
      if (states.add(stateOfValue(cells[column]!)).size > statesMax) return false;
    // A column of numbers has the first few as digits, which are not states.
    return !states.has('a value') || states.values().every((state) => !/^\d$/.test(state));
  });
}

function generatedColumns({ items }: ItemList): Set<string> {
  const columns = Object.keys(items[0]!.cells).filter((column) => {
    const values = items.map(({ cells }) => cells[column]).filter((value) => value !== null);
    return new Set(values).size >= generatedShareMin * values.length;
  });
  return new Set(columns);
}
