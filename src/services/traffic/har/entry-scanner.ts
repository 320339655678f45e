/**
 * Finds the elements of `log.entries` in a JSON text that arrives in chunks, without parsing them.
 * It follows only strings and brackets. `JSON.parse` checks the rest: each element, and the
 * outline, which is the text around the elements.
 */

/** In bytes from the start of the text. `end` is exclusive. */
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

  /** The text with an empty list. */
  outline(): Uint8Array {
    return this.#outline.subarray(0, this.#outlineLength);
  }

  /** Returns the elements that end in this chunk. */
  scan(bytes: Uint8Array): EntrySpan[] {
    const spans: EntrySpan[] = [];
    let at = 0;
    while (at < bytes.length && !this.isListMalformed) {
      if (this.#entryStart === undefined) {
        this.#readOutside(bytes[at]!, this.#position + at);
        at++;
        continue;
      }
      at = this.#skipEntry(bytes, at);
      if (this.#depth > listDepth) continue;
      spans.push({ start: this.#entryStart, end: this.#position + at });
      this.#entryStart = undefined;
    }
    this.#position += bytes.length;
    return spans;
  }

  /** Returns the index after the element, or the chunk's length. Nearly all time is spent here. */
  #skipEntry(bytes: Uint8Array, from: number): number {
    let [depth, isInString] = [this.#depth, this.#isInString];
    let at = from + Number(this.#isEscaped);
    while (at < bytes.length && depth > listDepth) {
      const byte = bytes[at++]!;
      if (byte === quote) isInString = !isInString;
      else if (isInString) at += Number(byte === backslash);
      else if (byte === openBrace || byte === openBracket) depth++;
      else if (byte === closeBrace || byte === closeBracket) depth--;
    }
    [this.#depth, this.#isInString, this.#isEscaped] = [depth, isInString, at > bytes.length];
    return Math.min(at, bytes.length);
  }

  #readOutside(byte: number, position: number): void {
    if (this.#isInList) return this.#readBetweenEntries(byte, position);
    this.#keep(byte);
    if (this.#isInString) return this.#readInString(byte);
    if (byte === quote) {
      this.#isInString = true;
      if (this.#depth < listDepth) this.#keys[this.#depth] = '';
    } else if (byte === openBrace || byte === openBracket) {
      this.#depth++;
      const isAtKey = this.#keys[1] === 'log' && this.#keys[2] === 'entries';
      this.#isInList = byte === openBracket && this.#depth === listDepth && isAtKey;
    } else if (byte === closeBrace || byte === closeBracket)
      this.#depth = Math.max(0, this.#depth - 1);
  }

  #readInString(byte: number): void {
    const key = this.#keys[this.#depth];
    if (byte === quote && !this.#isEscaped) this.#isInString = false;
    else if (key !== undefined && key.length <= keyLengthMax)
      this.#keys[this.#depth] = key + String.fromCharCode(byte);
    this.#isEscaped = byte === backslash && !this.#isEscaped;
  }

  #readBetweenEntries(byte: number, position: number): void {
    if (byte <= space) return;
    if (byte === openBrace && this.#expects !== 'comma') {
      this.#entryStart = position;
      this.#expects = 'comma';
      this.#depth++;
    } else if (byte === comma && this.#expects === 'comma') this.#expects = 'entry';
    else if (byte === closeBracket && this.#expects !== 'entry') {
      this.#isInList = false;
      this.#readOutside(byte, position);
    } else this.isListMalformed = true;
  }

  #keep(byte: number): void {
    if (this.#outlineLength === this.#outline.length) {
      const larger = new Uint8Array(2 * this.#outline.length);
      larger.set(this.#outline);
      this.#outline = larger;
    }
    this.#outline[this.#outlineLength++] = byte;
  }
}
