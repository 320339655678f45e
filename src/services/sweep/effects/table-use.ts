/**
 * Learns from the statements on the links how a service uses a table: whether it is a queue, which
 * states its rows pass through, and by which states a poll would find a row again.
 */
import type { LocationTraits } from '../../../core/model/effects.ts';
import { accessOf, sqlWordsOf } from '../../../wire/access.ts';
import type { Exchange } from '../../../core/model/exchange.ts';
import { protocolNamed } from '../../../wire/protocols/registry.ts';
import { valuesOf } from '../../stories/wire/values.ts';
import { type TableSchema, tokensOf, withoutNumbers } from './items.ts';
import { conditionOf, mentionsColumn, rulesOutWord } from '../../../../checkers/intent/polls.ts';
import { foundNoRow } from '../../../wire/results.ts';

interface TableUse {
  /** The values that the calm step sent, and the columns that it updated. */
  readonly calmValues: Set<string>;
  readonly calmColumns: Set<string>;
  /** When the service first deleted from it. */
  deletedFrom: 'calm' | 'later' | undefined;
  /** The conditions of its polls, each with its parameters, in lower case. */
  readonly polls: Set<string>;
  /** For each inserted value, its senders, each as `column node`. */
  readonly senders: Map<string, Set<string>>;
}

const pollsMax = 200;
const wordLengthMax = 40;

export class TableUses {
  /** Until the first fault. */
  isCalm = true;
  readonly #byName = new Map<string, TableUse>();
  /** Whether a poll calls a function, which may look at any table. */
  #hasOpaquePoll = false;

  /** `isBackground` says whether the statement's sender was serving no request. */
  note(exchange: Exchange, isBackground: () => boolean): void {
    const { protocol, text, from, isError } = exchange;
    const access = accessOf(protocol, text);
    if (isError || (access.kind !== 'read' && access.kind !== 'write')) return;
    const isClaim = protocolNamed(protocol!).isClaim?.(text) === true;
    if (isClaim || (foundNoRow(exchange.result) && !namesRow(exchange) && isBackground())) {
      this.#hasOpaquePoll ||= access.isOpaque === true && access.writes.length === 0;
      const poll = withoutNumbers(conditionOf(exchange));
      for (const { polls } of [...access.reads, ...access.writes].map((name) => this.#useOf(name)))
        if (polls.size < pollsMax) polls.add(poll);
    }
    for (const use of access.writes.map((name) => this.#useOf(name))) {
      if (sqlWordsOf(exchange).has('DELETE FROM', 'TRUNCATE'))
        use.deletedFrom ??= this.isCalm && access.writes.length === 1 ? 'calm' : 'later';
      if (!this.isCalm) continue;
      const { sent } = valuesOf(exchange);
      for (const column of access.assigns ?? []) use.calmColumns.add(column.toLowerCase());
      for (const [, value] of sent) if (value.length <= wordLengthMax) use.calmValues.add(value);
      if (sqlWordsOf(exchange).has('INSERT')) addSenders(use, sent, from);
    }
  }

  traitsOf(table: TableSchema): LocationTraits {
    const uses = this.#usesOf(table);
    return {
      ...(uses.some(({ polls }) => polls.size > 0) && { isQueue: true }),
      ...(uses.some(({ calmColumns }) => calmColumns.size > 0) && { isUpdated: true }),
      ...(uses.some(({ deletedFrom }) => deletedFrom === 'calm') && { isOptional: true }),
      ...(uses.some(({ deletedFrom }) => deletedFrom !== undefined) && { hasDeletes: true }),
    };
  }

  /** Whether two nodes inserted this value into one column, without any fault. */
  hasTwoSenders(table: TableSchema, value: string): boolean {
    const senders = this.#usesOf(table).flatMap((use) => Array.from(use.senders.get(value) ?? []));
    return new Set(senders.map((sender) => sender.split(' ', 1)[0])).size < senders.length;
  }

  /** Whether rows start with this state or pass through it, and are then updated. */
  isPassing(table: TableSchema, column: string, state: string): boolean {
    const uses = this.#usesOf(table);
    if (!uses.some(({ calmColumns }) => calmColumns.has(column.toLowerCase()))) return false;
    const word = /^'(.*)'$/.exec(state)?.[1];
    const byDefault = table.defaults.get(column);
    if (word === undefined) return state === (byDefault ?? 'NULL');
    const isDefault = byDefault === word || byDefault?.startsWith(state) === true;
    return isDefault || uses.some(({ calmValues }) => calmValues.has(word));
  }

  /** Whether a poll may find a row in this state. If that is unclear, it may. */
  isSought(table: TableSchema, column: string, state: string): boolean {
    if (this.#hasOpaquePoll) return true;
    const mayFind = (poll: string): boolean =>
      mentionsColumn(poll, column) &&
      !(state.startsWith("'") && rulesOutWord(poll, column, state.slice(1, -1)));
    return this.#usesOf(table).some(({ polls }) => polls.values().some(mayFind));
  }

  #usesOf({ names }: TableSchema): TableUse[] {
    return names.flatMap((name) => this.#byName.get(name) ?? []);
  }

  #useOf(table: string): TableUse {
    const name = table.toLowerCase();
    if (!this.#byName.has(name))
      this.#byName.set(name, {
        calmValues: new Set(),
        calmColumns: new Set(),
        deletedFrom: undefined,
        polls: new Set(),
        senders: new Map(),
      });
    return this.#byName.get(name)!;
  }
}

/** A statement that asks for one id is a look-up, also if a worker sends it. */
const namesRow = (exchange: Exchange): boolean =>
  valuesOf(exchange).rows.some(([column, value]) => tokensOf(column, value).length > 0);

function addSenders(
  { senders }: TableUse,
  cells: readonly (readonly [string, string])[],
  node: string,
): void {
  for (const [column, text] of cells)
    for (const { value } of tokensOf(column, text)) {
      if (!senders.has(value)) senders.set(value, new Set());
      senders.get(value)!.add(`${column} ${node}`);
    }
}
