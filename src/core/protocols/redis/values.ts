/** Splits one direction of RESP2 or RESP3 into values, of which it keeps only what is shown. */
import { literalOf, valueBytesMax } from '../common/literals.ts';
import { Unreadable } from '../common/reader.ts';

export interface Collection {
  readonly type: string;
  readonly length: number;
  /** The first ones, as they are shown. */
  readonly items: string[];
  left: number;
}

/** `type` is the value's first byte, such as `*`. */
type Handle = (type: string, value: string | Collection) => void;

/** A line has the limit that Redis has for inline commands. */
const lineCharsMax = 65_536;
const depthMax = 1000;
const innerCharsMax = 2000;
const wordsMax = 41;
const itemsMax = 8;

export class Values {
  /** Where the last complete value ends. */
  offset = 0;
  readonly #isClient: boolean;
  readonly #handle: Handle;
  readonly #outer: Collection[] = [];
  #open: Collection | undefined;
  #arrived = 0;
  /** The start of a line or of a string that spans chunks. */
  #rest = '';
  /** A string whose start was read, and whose other bytes are skipped up to `offset`. */
  #long: [type: string, shown: string] | undefined;

  constructor(isClient: boolean, handle: Handle) {
    this.#isClient = isClient;
    this.#handle = handle;
  }

  add(bytes: Buffer): void {
    const start = this.#long ? this.offset - this.#arrived : 0;
    this.#arrived += bytes.length;
    if (start > bytes.length) return;
    if (this.#long) this.#complete(...this.#long);
    this.#long = undefined;
    // One conversion for the chunk costs less than one for each of its values.
    const text = this.#rest + bytes.toString('latin1', start);
    let at = 0;
    for (let size; at < text.length && (size = this.#read(text, at)) > 0;) at += size;
    this.#rest = text.slice(at);
  }

  /** Reads a line with its string, and returns their size; 0 if too little has arrived. */
  #read(text: string, at: number): number {
    const next = text.indexOf('\n', at) + 1;
    if ((next || text.length) - at > lineCharsMax) throw new Unreadable();
    if (next === 0) return 0;
    const type = text[at]!;
    const isInline = this.#isClient && this.#open === undefined && type !== '*';
    if (!isInline && (type === '$' || type === '=' || type === '!'))
      return this.#string(text, at, next);
    this.offset += next - at;
    if (isInline) this.#inline(text.slice(at, next));
    else if (type === '*' || '%~>|'.includes(type)) this.#begin(type, lengthIn(text, at, next));
    else if (type === '_') this.#complete(type, 'nil');
    else if ('+-:,#('.includes(type)) this.#complete(type, decoded(text.slice(at + 1, next - 2)));
    else throw new Unreadable();
    return next - at;
  }

  #string(text: string, at: number, start: number): number {
    const length = lengthIn(text, at, start);
    const shownEnd = start + Math.min(length, valueBytesMax);
    if (shownEnd > text.length) return 0;
    const end = length < 0 ? start : start + length + 2;
    const shown =
      length < 0 || this.#isFull() ? 'nil' : this.#literal(text.slice(start, shownEnd), length);
    this.offset += end - at;
    if (end > text.length) this.#long = [text[at]!, shown];
    else this.#complete(text[at]!, shown);
    return end - at;
  }

  #literal(start: string, length: number): string {
    if (this.#isClient) {
      if (length === start.length && /^[\w:./{}[\]-]+$/.test(start)) return start;
    } else if (/^-?\d{1,40}(?:\.\d{1,40})?$/.test(start)) return start;
    return /^[ -&(-~]{0,100}$/.test(start)
      ? `'${start}'`
      : literalOf(Buffer.from(start, 'latin1'), 0, length);
  }

  #inline(line: string): void {
    const words = Array.from(
      line.matchAll(/"((?:[^"\\]|\\.)*)"?|'([^']*)'?|\S+/g),
      ([bare, double, single]) => double ?? single ?? bare,
    );
    this.#begin('*', words.length);
    for (const word of words) this.#complete('$', this.#literal(word, word.length));
  }

  #begin(type: string, count: number): void {
    if (count <= 0) return this.#complete(type, count < 0 ? 'nil' : '[]');
    if (this.#open && this.#outer.push(this.#open) > depthMax) throw new Unreadable();
    const length = type === '%' || type === '|' ? 2 * count : count;
    this.#open = { type, length, items: [], left: length };
  }

  #isFull(): boolean {
    return this.#open?.items.length === (this.#isClient ? wordsMax : itemsMax);
  }

  #complete(type: string, value: string | Collection): void {
    // An attribute annotates the value that follows it.
    if (type === '|') return;
    const open = this.#open;
    if (open === undefined) return this.#handle(type, value);
    if (!this.#isFull()) {
      const text = textOf(value);
      open.items.push(text.length > innerCharsMax ? '[…]' : text);
    }
    if (--open.left > 0) return;
    if (open.length > open.items.length) open.items.push('…');
    this.#open = this.#outer.pop();
    this.#complete(open.type, open);
  }
}

export const textOf = (value: string | Collection): string =>
  typeof value === 'string' ? value : `[${value.items.join(', ')}]`;

/** The number between a line's type and its CRLF; -1 for a null. */
function lengthIn(text: string, at: number, next: number): number {
  if (text[at + 1] === '-') return -1;
  if (next - at < 4 || next - at > 15) throw new Unreadable();
  let length = 0;
  for (let i = at + 1; i < next - 2; i++) {
    const digit = text.codePointAt(i)! - 48;
    if (digit < 0 || digit > 9) throw new Unreadable();
    length = 10 * length + digit;
  }
  return length;
}

const decoded = (line: string): string =>
  /[^ -~]/.test(line) ? Buffer.from(line, 'latin1').toString() : line;
