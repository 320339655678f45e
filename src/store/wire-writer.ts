/**
 * Writes `wire.jsonl` (docs/reference/run-files.md), the log of the exchanges (a request with its
 * reply) that dsp observed on the network. It removes secrets, so it must run in the process that
 * knows them. To save space, a long part of a statement is written once, and later referred to by
 * number.
 */
import { appendFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { memoize } from '../core/data/memoize.ts';
import { redactor } from '../redaction/current.ts';
import { redactExchange } from '../wire/redact-exchange.ts';
import type { Exchange, UnreadLink } from '../core/model/exchange.ts';
import { rewriteLines } from './rewrite-lines.ts';
import { runFiles } from './run-folder.ts';

const wireBytesMax = 128 * 2 ** 20;
const bufferCharsMax = 2 ** 16;
/** A part of at least this length is written once and referred to by number. */
const sharedCharsMin = 80;
/**
 * Splits SQL around comments and before WHERE or VALUES. Comments and inlined values vary, while
 * the long column list between them repeats.
 */
const partBoundary = /(?=\/\*| (?:WHERE|VALUES|where|values) )|(?<=\*\/)/;

/** No verdict depends on the log, so a disk error ends the log and not the run. */
export class WireLogWriter implements Disposable {
  readonly #path: string;
  /** The links that `addUnread` has written already. */
  readonly #unread = new Set<string>();
  #bytesLeft: number;
  #buffer = '';
  #partCount = 0;
  #isClosed = false;

  /** The file is created with its first line. */
  constructor(folder: string, bytesMax: number = wireBytesMax) {
    this.#path = join(folder, runFiles.wire);
    this.#bytesLeft = bytesMax;
    rmSync(this.#path, { force: true });
  }

  get isFull(): boolean {
    return this.#bytesLeft <= 0;
  }

  /** Takes unredacted exchanges, in any order between connections. */
  add(exchange: Exchange): void {
    if (this.isFull || this.#isClosed) return;
    const { arrivedNs, text, ...rest } = redactExchange(exchange);
    const stored = text.length < sharedCharsMin ? text : this.#partsOf(text);
    this.#write({ arrivedNs, text: stored, ...rest });
    if (this.#bytesLeft <= 0) this.#write({ fullAtNs: arrivedNs });
  }

  /** Records, once, that the traffic of a link could not be decoded, and why. */
  addUnread({ from, to, reason }: UnreadLink): void {
    const key = `${from} ${to} ${reason}`;
    if (!this.#unread.has(key)) this.#write({ unread: { from, to, reason } });
    this.#unread.add(key);
  }

  /** Also hides secrets that were recognised only after they had been written. */
  close(): void {
    if (this.#isClosed) return;
    this.#flush();
    this.#isClosed = true;
    try {
      const current = redactor();
      current.onWire(() => rewriteLines(this.#path, (line) => current.knownValues(line)))?.commit();
    } catch {
      // The file may still contain a secret, so it must not stay.
      rmSync(this.#path, { force: true });
    }
  }

  [Symbol.dispose](): void {
    this.close();
  }

  /** Splits a statement into parts, and replaces each long one with its number. */
  readonly #partsOf = memoize((text) =>
    text.split(partBoundary).map((part) => (part.length < sharedCharsMin ? part : this.#id(part))),
  );

  /** Writes a part the first time that it occurs, and returns its number. */
  readonly #id = memoize((text) => {
    this.#write({ part: ++this.#partCount, text });
    return this.#partCount;
  });

  #write(record: object): void {
    const line = `${JSON.stringify(record)}\n`;
    this.#bytesLeft -= Buffer.byteLength(line);
    this.#buffer += line;
    if (this.#buffer.length > bufferCharsMax) this.#flush();
  }

  #flush(): void {
    try {
      if (this.#buffer !== '' && !this.#isClosed) appendFileSync(this.#path, this.#buffer);
    } catch {
      this.#bytesLeft = 0;
    }
    this.#buffer = '';
  }
}
