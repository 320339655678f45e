/**
 * Parses one direction of RESP2 or RESP3 into values. It keeps only the start of each long string
 * or collection, which is all that the log shows.
 *
 * A value's first byte is its type. Strings with a length: `$` bulk, `=` verbatim, `!` error.
 * Collections: `*` array, `%` map, `~` set, `>` push, `|` attribute. Single lines: `+` status, `-`
 * error, `:` integer, `,` double, `#` boolean, `(` big number, `_` null.
 */
import { literalOf, valueBytesMax } from '../common/literals.ts';
import { Unreadable } from '../common/reader.ts';

export interface Collection {
  readonly type: string;
  readonly length: number;
  /** The first items, formatted for the log. */
  readonly items: string[];
  /** How many items are still to be read. */
  left: number;
}

/** `type` is the value's first byte, such as `*`. */
type Handle = (type: string, value: string | Collection) => void;

/** A line has the limit that Redis has for inline commands. */
const lineCharsMax = 65_536;
const depthMax = 1000;
/** An item whose text is longer than this is shown as `[…]`. */
const innerCharsMax = 2000;
/** How many words of a command, and how many items of a reply's collection, are kept. */
const wordsMax = 41;
const itemsMax = 8;

export class RespParser {
  /** Where the last complete value ends. */
  offset = 0;
  readonly #isClient: boolean;
  readonly #handle: Handle;
  /** The collections that enclose `#open`, which is the one being read. */
  readonly #outer: Collection[] = [];
  #open: Collection | undefined;
  /** The number of bytes received so far. */
  #arrived = 0;
  /** The start of a line or of a string that spans chunks. */
  #incomplete = '';
  /** A long string whose start was read. Its other bytes are skipped, up to `offset`. */
  #longString: [type: string, shown: string] | undefined;

  constructor(isClient: boolean, handle: Handle) {
    this.#isClient = isClient;
    this.#handle = handle;
  }

  add(bytes: Buffer): void {
    // Skip what remains of a long string, which may be the whole chunk.
    const start = this.#longString ? this.offset - this.#arrived : 0;
    this.#arrived += bytes.length;
    if (start > bytes.length) return;
    if (this.#longString) this.#complete(...this.#longString);
    this.#longString = undefined;
    // One conversion for the chunk costs less than one for each of its values.
    const text = this.#incomplete + bytes.toString('latin1', start);
    let position = 0;
    for (let size; position < text.length && (size = this.#read(text, position)) > 0;)
      position += size;
    this.#incomplete = text.slice(position);
  }

  /** Reads one line, with its string if it has one. Returns their size, or 0 if incomplete. */
  #read(text: string, position: number): number {
    const next = text.indexOf('\n', position) + 1;
    if ((next || text.length) - position > lineCharsMax) throw new Unreadable();
    if (next === 0) return 0;
    const type = text[position]!;
    const isInline = this.#isClient && this.#open === undefined && type !== '*';
    if (!isInline && (type === '$' || type === '=' || type === '!'))
      return this.#string(text, position, next);
    this.offset += next - position;
    if (isInline) this.#inline(text.slice(position, next));
    else if (type === '*' || '%~>|'.includes(type))
      this.#begin(type, lengthIn(text, position, next));
    else if (type === '_') this.#complete(type, 'nil');
    else if ('+-:,#('.includes(type))
      this.#complete(type, decoded(text.slice(position + 1, next - 2)));
    else throw new Unreadable();
    return next - position;
  }

  /**
   * Reads a string whose length line is at `position` and whose content is at `start`. Returns its
   * full size, which may reach beyond `text`, or 0 if the part to show has not arrived.
   */
  #string(text: string, position: number, start: number): number {
    const length = lengthIn(text, position, start);
    const shownEnd = start + Math.min(length, valueBytesMax);
    if (shownEnd > text.length) return 0;
    const end = length < 0 ? start : start + length + 2;
    const shown =
      length < 0 || this.#isFull() ? 'nil' : this.#literal(text.slice(start, shownEnd), length);
    this.offset += end - position;
    if (end > text.length) this.#longString = [text[position]!, shown];
    else this.#complete(text[position]!, shown);
    return end - position;
  }

  /**
   * Formats a string, given its start and full length. A command's plain words and a reply's
   * numbers stay bare. Short printable text without a quote takes a fast path.
   */
  #literal(start: string, length: number): string {
    if (this.#isClient) {
      if (length === start.length && /^[\w:./{}[\]-]+$/.test(start)) return start;
    } else if (/^-?\d{1,40}(?:\.\d{1,40})?$/.test(start)) return start;
    return /^[ -&(-~]{0,100}$/.test(start)
      ? `'${start}'`
      : literalOf(Buffer.from(start, 'latin1'), 0, length);
  }

  /** Reads an inline command, a line of possibly quoted words, as if it were an array. */
  #inline(line: string): void {
    const words = Array.from(
      line.matchAll(/"((?:[^"\\]|\\.)*)"?|'([^']*)'?|\S+/g),
      ([bare, double, single]) => double ?? single ?? bare,
    );
    this.#begin('*', words.length);
    for (const word of words) this.#complete('$', this.#literal(word, word.length));
  }

  /** Opens a collection. The `count` of a map or an attribute is in pairs. */
  #begin(type: string, count: number): void {
    if (count <= 0) return this.#complete(type, count < 0 ? 'nil' : '[]');
    if (this.#open && this.#outer.push(this.#open) > depthMax) throw new Unreadable();
    const length = type === '%' || type === '|' ? 2 * count : count;
    this.#open = { type, length, items: [], left: length };
  }

  #isFull(): boolean {
    return this.#open?.items.length === (this.#isClient ? wordsMax : itemsMax);
  }

  /** Adds a finished value to the open collection, or passes it to `handle` if none is open. */
  #complete(type: string, value: string | Collection): void {
    // An attribute annotates the value that follows it.
    if (type === '|') return;
    const open = this.#open;
    if (open === undefined) return this.#handle(type, value);
    if (!this.#isFull()) {
      const text = formatValue(value);
      open.items.push(text.length > innerCharsMax ? '[…]' : text);
    }
    if (--open.left > 0) return;
    if (open.length > open.items.length) open.items.push('…');
    this.#open = this.#outer.pop();
    this.#complete(open.type, open);
  }
}

export const formatValue = (value: string | Collection): string =>
  typeof value === 'string' ? value : `[${value.items.join(', ')}]`;

/** The number between a line's type and its CRLF; -1 for a null. */
function lengthIn(text: string, position: number, lineEnd: number): number {
  if (text[position + 1] === '-') return -1;
  if (lineEnd - position < 4 || lineEnd - position > 15) throw new Unreadable();
  let length = 0;
  for (let i = position + 1; i < lineEnd - 2; i++) {
    const digit = text.codePointAt(i)! - 48;
    if (digit < 0 || digit > 9) throw new Unreadable();
    length = 10 * length + digit;
  }
  return length;
}

const decoded = (line: string): string =>
  /[^ -~]/.test(line) ? Buffer.from(line, 'latin1').toString() : line;
