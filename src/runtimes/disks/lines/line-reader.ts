/** Splits the writes to one log into lines, and gives each its kind. */
import { lineClassifier, type LineClassifier } from './line-kind.ts';
import { hasLogHeader, splitMessage } from './log-formats.ts';

export interface ClassifiedLine {
  readonly kind: string;
  /** Not redacted. It ends with an ellipsis if it was truncated. */
  readonly text: string;
}

/** The rest of a line is ignored, which bounds time and memory for any output. */
const lineBytesMax = 2000;
const lineFeed = 10;

export class LineReader {
  readonly #kindOf: LineClassifier;
  readonly #accepts: ((line: string) => boolean) | undefined;
  /** The start of the current line. Some programs write a line in several pieces. */
  readonly #line = Buffer.alloc(lineBytesMax);
  #length = 0;

  constructor(kindOf: LineClassifier = lineClassifier(), accepts?: (line: string) => boolean) {
    this.#kindOf = kindOf;
    this.#accepts = accepts;
  }

  /** The lines that these bytes complete, except those without a kind. */
  read(bytes: Buffer): ClassifiedLine[] {
    const lines: ClassifiedLine[] = [];
    // The last line that began a message. If it leaves a quote open, a user's text follows.
    let messageStart = '';
    for (const text of this.#split(bytes)) {
      if (this.#accepts?.(text) === false) continue;
      if (messageStart !== '' && !hasLogHeader(text) && splitMessage(messageStart).isOpen) continue;
      messageStart = text.endsWith('…') ? '' : text;
      const kind = this.#kindOf(text);
      if (kind !== undefined) lines.push({ kind, text });
    }
    return lines;
  }

  *#split(bytes: Buffer): Generator<string, void> {
    for (let start = 0; start < bytes.length;) {
      const end = bytes.indexOf(lineFeed, start);
      this.#length += bytes.copy(this.#line, this.#length, start, end === -1 ? bytes.length : end);
      if (end === -1) return;
      const text = this.#line.toString('utf8', 0, this.#length).trimEnd();
      yield this.#length === lineBytesMax ? `${text}…` : text;
      this.#length = 0;
      start = end + 1;
    }
  }
}
