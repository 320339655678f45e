/**
 * Reads events of a trace from bytes, several times as fast as `JSON.parse`. It knows the form that
 * dsp's own nodes write: the members in the order of their declaration, whole numbers, and strings
 * without escapes. All other lines are left to `trace-events.ts`, which reads any form.
 *
 * A trace is a node's log of events for the checkers. A line looks like
 * `{"node":"n1","number":7,"timeNs":1200,"event":"started","incarnation":2}`.
 */
import { eventLabels } from '../../nodes/patterns/registry.ts';
import type { Traced } from '../core/model/trace.ts';

/** Each successful `read` stores its result in the public fields. */
export class QuickEvents {
  /** Where the next line begins. */
  at = 0;
  number = 0;
  timeNs = 0;
  /** Undefined for an event that is not wanted. */
  event: Traced | undefined;
  /** One form for each declared kind of event (`eventLabels`). */
  readonly #forms: Form[];
  #node = '';
  /** The text with which each line of the current node begins. */
  #start = literal('{"node":');
  #lines: Buffer | undefined;
  #view: DataView = new DataView(new ArrayBuffer(0));
  #length = 0;

  constructor(wanted: ReadonlySet<string>) {
    this.#forms = [...eventLabels].map(([name, { fields }]) => ({
      name,
      start: literal(`,"event":"${name}"`),
      isWanted: wanted.has(name),
      fields: Object.entries(fields).map(([field, type]) => ({
        name: field,
        start: literal(`,"${field}":`),
        isNumber: type === 'number' || type === 'id',
      })),
    }));
  }

  /** Sets the node whose events follow; others are left to the slow reader. */
  set node(node: string) {
    if (node === this.#node) return;
    this.#node = node;
    this.#start = literal(`{"node":${JSON.stringify(node)},"number":`);
  }

  /** Reads the line at `at`. False for one in another form, and then nothing has changed. */
  read(lines: Buffer): boolean {
    if (lines !== this.#lines) {
      this.#lines = lines;
      this.#length = lines.length;
      this.#view = new DataView(lines.buffer, lines.byteOffset, lines.length);
    }
    const began = this.at;
    if (this.#node !== '' && this.#readLine(lines)) return true;
    this.at = began;
    return false;
  }

  #readLine(lines: Buffer): boolean {
    if (!this.#skip(this.#start)) return false;
    const number = this.#readNumber(lines);
    if (!(number >= 0 && this.#skip(timeStart))) return false;
    const timeNs = this.#readNumber(lines);
    const form = timeNs >= 0 ? this.#readForm() : undefined;
    if (form === undefined) return false;
    if (form.isWanted) {
      const event = { node: this.#node, number, timeNs, event: form.name };
      if (!this.#readFields(lines, form, event)) return false;
      this.event = event as unknown as Traced;
    } else {
      // Skip the fields, up to the character before the line break.
      this.event = undefined;
      this.at = lines.indexOf(lineEnd, this.at) - 1;
    }
    if (lines[this.at] !== closingBrace || lines[this.at + 1] !== lineEnd) return false;
    this.at += 2;
    this.number = number;
    this.timeNs = timeNs;
    return true;
  }

  /**
   * Reads the event's name. A form moves one step forward when it is used, so frequent events are
   * found first.
   */
  #readForm(): Form | undefined {
    const forms = this.#forms;
    for (let i = 0; i < forms.length; i++) {
      const form = forms[i]!;
      if (!this.#skip(form.start)) continue;
      if (i > 0) [forms[i - 1], forms[i]] = [form, forms[i - 1]!];
      return form;
    }
    return undefined;
  }

  #readFields(lines: Buffer, form: Form, event: Record<string, unknown>): boolean {
    for (const { name, start, isNumber } of form.fields) {
      if (!this.#skip(start)) return false;
      const value = isNumber ? this.#readNumber(lines) : this.#readString(lines);
      if (value === undefined || value === notRead) return false;
      event[name] = value;
    }
    return true;
  }

  /**
   * Moves past the literal if it comes next. Compares four bytes at a time; the last four may
   * overlap those before.
   */
  #skip({ length, words, lastWord }: Literal): boolean {
    const from = this.at;
    const view = this.#view;
    if (from + length > this.#length) return false;
    if (view.getInt32(from + length - 4, true) !== lastWord) return false;
    for (let i = 0; i < words.length; i++)
      if (view.getInt32(from + 4 * i, true) !== words[i]) return false;
    this.at = from + length;
    return true;
  }

  #readNumber(lines: Buffer): number {
    let to = this.at;
    let number = 0;
    for (let digit; (digit = lines[to]! - zero) >= 0 && digit <= 9; to++)
      number = number * 10 + digit;
    const digits = to - this.at;
    const hasLeadingZero = digits > 1 && lines[this.at] === zero;
    this.at = to;
    return digits === 0 || digits > digitsMax || hasLeadingZero ? notRead : number;
  }

  #readString(lines: Buffer): string | undefined {
    if (lines[this.at] !== quote) return undefined;
    const from = this.at + 1;
    let to = from;
    for (let byte; (byte = lines[to]) !== quote; to++)
      if (byte === undefined || byte < space || byte === backslash || byte > asciiMax)
        return undefined;
    this.at = to + 1;
    return lines.toString('latin1', from, to);
  }
}

/** How an event is written. */
interface Form {
  readonly name: string;
  readonly start: Literal;
  readonly isWanted: boolean;
  readonly fields: readonly {
    readonly name: string;
    readonly start: Literal;
    readonly isNumber: boolean;
  }[];
}

/** A string of at least four bytes, as little-endian words. */
interface Literal {
  readonly length: number;
  readonly words: Int32Array;
  readonly lastWord: number;
}

function literal(text: string): Literal {
  const bytes = Buffer.from(text);
  const { length } = bytes;
  // All four-byte words but the last, which is `lastWord`.
  const words = Int32Array.from({ length: (length - 1) >> 2 }, (_, i) => bytes.readInt32LE(4 * i));
  return { length, words, lastWord: bytes.readInt32LE(length - 4) };
}

const timeStart = literal(',"timeNs":');
const notRead = -1;
/** Longer numbers may not be exact. */
const digitsMax = 15;
const lineEnd = 10;
const space = 32;
const quote = 34;
const zero = 48;
const backslash = 92;
const closingBrace = 125;
const asciiMax = 127;
