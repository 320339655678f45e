/** Tells whether two HTTP calls are the same, without keeping their headers or bodies. */
import { createHmac, randomBytes } from 'node:crypto';
import type { CallIdentity } from '../common/reader.ts';

/** `X-Request-Id` is not among them: it is for tracing. */
const keyHeader = /idempoten|dedup|^(paypal|repeatability)-request-id$|client-token$/i;
/** In JSON, a form or a query string, with a value. */
const keyField =
  /(idempoten[a-z]{1,2}|dedup[a-z]{0,8}|client_?(request_?)?token)[_-]?(key|id|token)?("\s*:\s*("[^"]|\d)|=[^&\s])/i;
const overlapChars = 80;
/** A plain digest would let a reader of the run guess a password in a body. */
let salt: Buffer | undefined;

export class CallHasher {
  readonly #hash = createHmac('sha256', (salt ??= randomBytes(16)));
  #hasKey: boolean;
  #tail = '';

  /** `headers` alternates names and values. */
  constructor(method: number, target: string, headers: readonly string[]) {
    const keys = headers.filter(
      (value, i) => i % 2 === 1 && value && keyHeader.test(headers[i - 1]!),
    );
    this.#hasKey = keys.length > 0 || keyField.test(target);
    this.#hash.update(JSON.stringify([method, target, keys]));
  }

  add(body: Buffer): void {
    this.#hash.update(body);
    const text = this.#tail + body.toString('latin1');
    this.#hasKey ||= keyField.test(text);
    this.#tail = text.slice(-overlapChars);
  }

  finish(): CallIdentity {
    const digest = this.#hash.digest('hex').slice(0, 16);
    return this.#hasKey ? { digest, hasIdempotencyKey: true } : { digest };
  }
}
