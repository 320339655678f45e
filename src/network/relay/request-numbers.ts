/**
 * The whole numbers in a request, among which the id of its action usually is. They let a report
 * say whose reply was lost, although many requests use a link at once.
 */
import { placeholders } from '../../core/redaction/placeholder.ts';
import { Redactor } from '../../core/redaction/redactor.ts';
import { bytesDescribedMax } from './describe-request.ts';

const numbersMax = 24;
const statementsMax = 16;

const begins = /^(?:BEGIN|START TRANSACTION|MULTI)\b/i;
const ends = /(?:^|[;,] )(?:COMMIT|ROLLBACK(?! TO)|EXEC|DISCARD)\b/i;
const login = /(?:^|, )(?:login$|AUTH\b|HELLO\b|MIGRATE\b)/;

/** HTTP's query and headers, the lengths of Redis, placeholders of SQL, and UUIDs. */
const notValues =
  /(?:\?\S*)? HTTP\/1\.\d\r\n.*?(?:\r\n\r\n|$)|[*$]\d+|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gis;
const wholeNumber = /(?<![a-z\d]|\d\.)[1-9]\d{0,6}(?![a-z\d]|\.\d)/gi;

/** Follows one connection. A `COMMIT` has no values, so it gets those of its transaction. */
export class RequestNumbers {
  #requests: Uint8Array[] = [];
  #isInTransaction = false;

  /** `words` describe the request; without them it may be encrypted. */
  note(request: Uint8Array, words: string | undefined): void {
    if (!this.#isInTransaction) this.#requests = [];
    if (words === undefined || login.test(words)) return;
    this.#isInTransaction = (this.#isInTransaction || begins.test(words)) && !ends.test(words);
    if (this.#requests.length < statementsMax)
      this.#requests.push(request.subarray(0, bytesDescribedMax));
  }

  /** Of the last request. A long list keeps both ends, where a key and the newest item are. */
  get numbers(): number[] {
    const found = this.#requests.flatMap(
      (bytes) =>
        new Redactor()
          .text(Buffer.from(bytes).toString('latin1'))
          .replace(placeholders, '_')
          .replace(notValues, ' ')
          .match(wholeNumber) ?? [],
    );
    const all = [...new Set(found.map(Number))];
    return all.toSpliced(numbersMax / 2, Math.max(0, all.length - numbersMax));
  }
}
