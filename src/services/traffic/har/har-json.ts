/** Reads the entries of a HAR file as JSON values, one at a time, and checks the file's form. */
import { fields } from '../../../core/data/fields.ts';
import { type DspError, usageError } from '../../../core/errors.ts';
import { EntryScanner, type EntrySpan } from './entry-scanner.ts';
import type { HarSource } from './source.ts';

export interface TextForm {
  readonly encoding: 'utf-8' | 'utf-16le' | 'utf-16be';
  /** The length of the byte order mark. */
  readonly offset: number;
}

export interface RawEntry extends EntrySpan {
  /** From 1, in the order of the file. */
  readonly number: number;
  readonly value: unknown;
}

const chunkBytes = 2 ** 18;
/** Enough for a request and a response of the largest size, in base64. */
const entryMegabytesMax = 128;
const entryUnitsMax = entryMegabytesMax * 2 ** 20;
const saveHint =
  "dsp record writes one, and so does the Network panel of a browser's developer tools";

/** Windows PowerShell writes UTF-16. JSON starts with ASCII, so a zero byte shows that too. */
export async function textFormOf(source: HarSource): Promise<TextForm> {
  const head = (await source.read(0, 3)).toString('hex');
  if (head === 'efbbbf') return { encoding: 'utf-8', offset: 3 };
  if (head.startsWith('fffe')) return { encoding: 'utf-16le', offset: 2 };
  if (head.startsWith('feff')) return { encoding: 'utf-16be', offset: 2 };
  if (/^..00/.test(head)) return { encoding: 'utf-16le', offset: 0 };
  return { encoding: head.startsWith('00') ? 'utf-16be' : 'utf-8', offset: 0 };
}

export class HarJson {
  readonly #path: string;
  readonly #source: HarSource;
  readonly #form: TextForm;
  readonly #unitBytes: number;

  constructor(path: string, source: HarSource, form: TextForm) {
    this.#path = path;
    this.#source = source;
    this.#form = form;
    this.#unitBytes = form.encoding === 'utf-8' ? 1 : 2;
  }

  /** Yields all entries in the order of the file. Throws a usage error where the file is wrong. */
  async *all(): AsyncGenerator<RawEntry> {
    const scanner = new EntryScanner();
    const chunkUnits = chunkBytes / this.#unitBytes;
    let number = 0;
    for (let position = 0; ; position += chunkUnits) {
      const chunk = await this.#bytesAt({ start: position, end: position + chunkUnits });
      if (position === 0) this.#checkStart(chunk);
      if (chunk.length === 0) break;
      for (const { start, end } of scanner.scan(this.#unitsOf(chunk))) {
        const [from, to] = [start - position, end - position];
        const bytes =
          from >= 0
            ? chunk.subarray(from * this.#unitBytes, to * this.#unitBytes)
            : await this.#bytesAt({ start, end });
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

  /** UTF-16 is returned as little-endian. */
  async #bytesAt({ start, end }: EntrySpan): Promise<Buffer> {
    const size = this.#unitBytes;
    const read = await this.#source.read(this.#form.offset + start * size, (end - start) * size);
    const bytes = read.subarray(0, read.length - (read.length % size));
    return this.#form.encoding === 'utf-16be' ? bytes.swap16() : bytes;
  }

  #unitsOf(bytes: Buffer): Uint8Array | Uint16Array {
    if (this.#unitBytes === 1) return bytes;
    return new Uint16Array(bytes.buffer, bytes.byteOffset, bytes.length / 2);
  }

  #decode(bytes: Buffer): string {
    return bytes.toString(this.#unitBytes === 1 ? 'utf8' : 'utf16le');
  }

  /** The parser's message is left out, because it quotes the file, which has passwords. */
  #parse(bytes: Buffer, what: string): unknown {
    try {
      return JSON.parse(this.#decode(bytes));
    } catch {
      throw usageError(`${this.#path} is damaged: ${what} is not valid JSON`);
    }
  }

  #checkStart(chunk: Buffer): void {
    const start = this.#decode(chunk).trimStart();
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
    if (scanner.pendingLength > entryUnitsMax)
      throw usageError(
        `entry ${count + 1} of ${this.#path} has more than ${entryMegabytesMax} MB, the limit for one request with its response`,
        'record again without that upload or download',
      );
    if (scanner.outlineLength > entryUnitsMax)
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
      outline = JSON.parse(scanner.outline());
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
