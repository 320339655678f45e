/**
 * An item is one row, call, message or mail, reduced to cells of text. Its tokens are the values
 * that could identify an action: integers, and long random words such as UUIDs.
 */
import type { Location, LocationTraits } from '../../../core/model/effects.ts';

export type Cells = Readonly<Record<string, string | null>>;

export interface ValueToken {
  readonly column: string;
  /** The column with the word before the value, so that `order 7` and `user 7` stay apart. */
  readonly slot: string;
  readonly value: string;
  readonly isRandom: boolean;
  /** Whether the cell has more than this value. */
  readonly isEmbedded: boolean;
}

export interface Item {
  readonly cells: Cells;
  readonly tokens: readonly ValueToken[];
  /** Only for a request that dsp saw on a link. */
  readonly request?: SeenRequest;
}

export interface SeenRequest {
  readonly from: string;
  readonly outcome: 'accepted' | 'unconfirmed' | 'failed';
  /** The action that a header names. */
  readonly action: number | undefined;
  /** Equal for calls that the receiver should treat as one. */
  readonly idempotency: string | undefined;
  readonly result: string;
}

/** All items of one location. */
export interface ItemList {
  readonly location: Location;
  readonly traits: LocationTraits;
  readonly items: readonly Item[];
  /** Only for a table. */
  readonly table?: TableSchema;
}

export interface TableSchema {
  /** Unique among the tables of all servers. */
  readonly id: string;
  /** The names under which statements refer to it, in lower case: its own, and its partitions'. */
  readonly names: readonly string[];
  /** The primary key, if that is one column. */
  readonly key: string | undefined;
  /** The ids of the tables that foreign keys refer to, by column. */
  readonly references: ReadonlyMap<string, string>;
  /** The expressions of the columns' defaults. */
  readonly defaults: ReadonlyMap<string, string>;
}

const times = /\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d(?::?\d\d)?)?)?/g;
/** A UUID, a decimal number, or a word. */
const pieces = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|\d+\.\d+|[a-z\d]+/gi;
const wordWithNumber = /^([a-z]*)(\d{1,15})(?:\.0+|[a-z]*)$/i;
const randomLengthMin = 12;

export function tokensOf(column: string, text: string): ValueToken[] {
  const tokens: ValueToken[] = [];
  if (!/\d/.test(text)) return tokens;
  let lastWord = '';
  for (const { 0: piece, index, input } of text.replaceAll(times, ' ').matchAll(pieces)) {
    const [, prefix, digits] = wordWithNumber.exec(piece) ?? [];
    const isEmbedded = piece.length < text.length;
    if (digits !== undefined) {
      const sign = input[index - 1] === '-' ? '-' : '';
      const slot = `${column} ${prefix || lastWord}${sign}`;
      tokens.push({ column, slot, value: String(Number(digits)), isRandom: false, isEmbedded });
    } else if (!/\d/.test(piece)) lastWord = piece;
    else if (piece.length >= randomLengthMin && !piece.includes('.'))
      tokens.push({ column, slot: column, value: piece, isRandom: true, isEmbedded });
  }
  return tokens;
}

/**
 * Writes binary data so that it is one token. Sixteen bytes become a UUID, the form in which jobs
 * and calls name such a key. A small value becomes an integer, as other tables may have it too.
 */
export function binaryText(hex: string): string {
  const integer = BigInt(`0x${hex}`);
  if (integer < 10n ** 15n) return String(integer);
  return hex.length === 32 ? hex.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-') : `0x${hex}`;
}

/** `isNew` selects the cells that are searched for tokens. */
export function itemFrom(cells: Cells, isNew = (_column: string): boolean => true): Item {
  const tokens: ValueToken[] = [];
  for (const [column, text] of Object.entries(cells))
    if (text !== null && isNew(column))
      for (const token of tokensOf(column, text)) tokens.push(token);
  return { cells, tokens };
}

/** Hides times and random words, which differ each time that the same work is done. */
export const withoutGenerated = (text: string): string =>
  text
    .replaceAll(times, '_')
    .replaceAll(pieces, (piece) =>
      piece.length >= randomLengthMin && /\d/.test(piece) ? '_' : piece,
    );

/** Also hides every number: `/orders/17/pay` becomes `/orders/_/pay`. */
export const withoutNumbers = (text: string): string =>
  withoutGenerated(text).replaceAll(pieces, (piece) =>
    /\d/.test(piece) && !/^v\d$/.test(piece) ? '_' : piece,
  );
