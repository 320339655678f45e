/** Reads the entries of a HAR file as JSON values, one at a time, and checks the file's form. */
import { fields } from '../../../core/data/fields.ts';
import { type DspError, usageError } from '../../../core/errors.ts';
import { decodeText } from '../../../core/text/decode-text.ts';
import { EntryScanner, type EntrySpan } from './entry-scanner.ts';
import type { HarSource } from './source.ts';

export interface RawEntry extends EntrySpan {
  /** From 1, in the order of the file. */
  readonly number: number;
  readonly value: unknown;
}

const chunkBytes = 2 ** 18;
/** Enough for a request and a response of the largest size, in base64. */
const entryMegabytesMax = 128;
const entryBytesMax = entryMegabytesMax * 2 ** 20;
const saveHint =
  "dsp record writes one, and so does the Network panel of a browser's developer tools";

export class HarJson {
  readonly #path: string;
  readonly #source: HarSource;

  constructor(path: string, source: HarSource) {
    this.#path = path;
    this.#source = source;
  }

  /** Yields all entries in the order of the file. Throws a usage error where the file is wrong. */
  async *all(): AsyncGenerator<RawEntry> {
    const scanner = new EntryScanner();
    let number = 0;
    for (let position = 0; ; position += chunkBytes) {
      const chunk = await this.#bytesAt({ start: position, end: position + chunkBytes });
      if (position === 0) this.#checkStart(chunk);
      if (chunk.length === 0) break;
      for (const { start, end } of scanner.scan(chunk)) {
        const [from, to] = [start - position, end - position];
        const bytes = from >= 0 ? chunk.subarray(from, to) : await this.#bytesAt({ start, end });
        number++;
        yield { start, end, number, value: this.#parse(bytes, `entry ${number}`) };
      }
      this.#checkProgress(scanner, number);
    }
    this.#checkEnd(scanner, number);
  }

  async at(span: EntrySpan): Promise<unknown> {
    return this.#parse(await this.#bytesAt(span), 'an entry');
  }

  #bytesAt({ start, end }: EntrySpan): Promise<Buffer> {
    return this.#source.read(start, end - start);
  }

  /** The parser's message is left out, because it quotes the file, which has passwords. */
  #parse(bytes: Buffer, what: string): unknown {
    try {
      return JSON.parse(decodeText(bytes));
    } catch {
      throw usageError(`${this.#path} is damaged: ${what} is not valid JSON`);
    }
  }

  #checkStart(chunk: Buffer): void {
    // The HAR format prescribes UTF-8, in which JSON has no zero byte.
    if (chunk.subarray(0, 4).includes(0)) throw this.#notHar('it is not text in UTF-8');
    const start = decodeText(chunk).trimStart();
    if (start === '' && chunk.length < chunkBytes)
      throw usageError(`${this.#path} is empty`, saveHint);
    if (start.startsWith('version https://git-lfs'))
      throw usageError(`${this.#path} is a Git LFS pointer, not a HAR file`, 'git lfs pull');
    if (/^\d+:\d+:\w+;/.test(start))
      throw usageError(
        `${this.#path} has mitmproxy's own format, not HAR`,
        'mitmdump -nr FILE --set hardump=traffic.har converts it',
      );
    if (/^[^{]/.test(start)) throw this.#notHar('it is not a JSON object');
  }

  #checkProgress(scanner: EntryScanner, count: number): void {
    if (scanner.isListMalformed)
      throw usageError(
        `${this.#path} is damaged: log.entries is not a list of objects${count > 0 ? ` after entry ${count}` : ''}`,
      );
    if (scanner.pendingLength > entryBytesMax)
      throw usageError(
        `entry ${count + 1} of ${this.#path} has more than ${entryMegabytesMax} MB, the limit for one request with its response`,
        'record again without that upload or download',
      );
    if (scanner.outlineLength > entryBytesMax)
      throw this.#notHar(`it has more than ${entryMegabytesMax} MB outside log.entries`);
  }

  #checkEnd(scanner: EntryScanner, count: number): void {
    if (scanner.isUnfinished)
      throw usageError(
        `${this.#path} is cut off ${count === 0 ? 'before the end of its first entry' : `after entry ${count}`}`,
        'save or record it again',
      );
    let outline: unknown;
    try {
      outline = JSON.parse(decodeText(scanner.outline()));
    } catch {
      throw usageError(`${this.#path} is damaged: it is not valid JSON`);
    }
    if (!Array.isArray(fields(fields(outline)['log'])['entries']))
      throw this.#notHar('it has no log.entries');
  }

  #notHar(why: string): DspError {
    return usageError(`${this.#path} is not a HAR file: ${why}`, saveHint);
  }
}
