/**
 * Finds the elements of `log.entries` in a JSON text that arrives in chunks, without parsing them.
 * It follows only strings and brackets. `JSON.parse` checks the rest: each element, and the
 * outline, which is the text around the elements.
 */

/** In code units from the start of the text. `end` is exclusive. */
export interface EntrySpan {
  readonly start: number;
  readonly end: number;
}

const [quote, backslash, comma, space] = [0x22, 0x5c, 0x2c, 0x20];
const [openBrace, closeBrace, openBracket, closeBracket] = [0x7b, 0x7d, 0x5b, 0x5d];
/** The depth inside `{"log": {"entries": [`. */
const listDepth = 3;
const keyLengthMax = 'entries'.length;

export class EntryScanner {
  #position = 0;
  #depth = 0;
  #isInString = false;
  #isEscaped = false;
  /** The start of the latest string at depths 1 and 2. Before a bracket, that is its key. */
  readonly #keys = ['', '', ''];
  #isInList = false;
  #expects: 'first' | 'entry' | 'comma' = 'first';
  #entryStart: number | undefined;
  #outline = new Uint8Array(2 ** 12);
  #outlineLength = 0;
  /** Whether the list has something other than objects with commas between them. */
  isListMalformed = false;

  /** Whether the text so far ends inside a string or a bracket. */
  get isUnfinished(): boolean {
    return this.#isInString || this.#depth > 0;
  }

  /** The length of the element that is being read. */
  get pendingLength(): number {
    return this.#position - (this.#entryStart ?? this.#position);
  }

  get outlineLength(): number {
    return this.#outlineLength;
  }

  /** The text with an empty list. Characters beyond ASCII are replaced: only its form matters. */
  outline(): string {
    return Buffer.from(this.#outline.buffer, 0, this.#outlineLength).toString('latin1');
  }

  /** Returns the elements that end in this chunk. */
  scan(units: Uint8Array | Uint16Array): EntrySpan[] {
    const spans: EntrySpan[] = [];
    let at = 0;
    while (at < units.length && !this.isListMalformed) {
      if (this.#entryStart === undefined) {
        this.#readOutside(units[at]!, this.#position + at);
        at++;
        continue;
      }
      at = this.#skipEntry(units, at);
      if (this.#depth > listDepth) continue;
      spans.push({ start: this.#entryStart, end: this.#position + at });
      this.#entryStart = undefined;
    }
    this.#position += units.length;
    return spans;
  }

  /** Returns the index after the element, or the chunk's length. Nearly all time is spent here. */
  #skipEntry(units: Uint8Array | Uint16Array, from: number): number {
    let [depth, isInString] = [this.#depth, this.#isInString];
    let at = from + Number(this.#isEscaped);
    while (at < units.length && depth > listDepth) {
      const unit = units[at++]!;
      if (unit === quote) isInString = !isInString;
      else if (isInString) at += Number(unit === backslash);
      else if (unit === openBrace || unit === openBracket) depth++;
      else if (unit === closeBrace || unit === closeBracket) depth--;
    }
    [this.#depth, this.#isInString, this.#isEscaped] = [depth, isInString, at > units.length];
    return Math.min(at, units.length);
  }

  #readOutside(unit: number, position: number): void {
    if (this.#isInList) return this.#readBetweenEntries(unit, position);
    this.#keep(unit);
    if (this.#isInString) return this.#readInString(unit);
    if (unit === quote) {
      this.#isInString = true;
      if (this.#depth < listDepth) this.#keys[this.#depth] = '';
    } else if (unit === openBrace || unit === openBracket) {
      this.#depth++;
      const isAtKey = this.#keys[1] === 'log' && this.#keys[2] === 'entries';
      this.#isInList = unit === openBracket && this.#depth === listDepth && isAtKey;
    } else if (unit === closeBrace || unit === closeBracket)
      this.#depth = Math.max(0, this.#depth - 1);
  }

  #readInString(unit: number): void {
    const key = this.#keys[this.#depth];
    if (unit === quote && !this.#isEscaped) this.#isInString = false;
    else if (key !== undefined && key.length <= keyLengthMax)
      this.#keys[this.#depth] = key + String.fromCharCode(unit);
    this.#isEscaped = unit === backslash && !this.#isEscaped;
  }

  #readBetweenEntries(unit: number, position: number): void {
    if (unit <= space) return;
    if (unit === openBrace && this.#expects !== 'comma') {
      this.#entryStart = position;
      this.#expects = 'comma';
      this.#depth++;
    } else if (unit === comma && this.#expects === 'comma') this.#expects = 'entry';
    else if (unit === closeBracket && this.#expects !== 'entry') {
      this.#isInList = false;
      this.#readOutside(unit, position);
    } else this.isListMalformed = true;
  }

  #keep(unit: number): void {
    if (this.#outlineLength === this.#outline.length) {
      const larger = new Uint8Array(2 * this.#outline.length);
      larger.set(this.#outline);
      this.#outline = larger;
    }
    this.#outline[this.#outlineLength++] = Math.min(unit, 0xff);
  }
}
