/** Computes a digest by which two HTTP calls can be compared without keeping their content. */
import { createHmac, hash, randomBytes } from 'node:crypto';
import type { CallIdentity, Sent } from '../common/reader.ts';

/** Headers with an idempotency key. `X-Request-Id` is for tracing, so it does not count. */
const keyHeader = /idempoten|dedup|^(paypal|repeatability)-request-id$|client-token$/i;
/** An idempotency key with a value, in JSON, a form or a query string. */
const keyField =
  /(idempoten[a-z]{1,2}|dedup[a-z]{0,8}|client_?(request_?)?token)[_-]?(key|id|token)?("\s*:\s*("[^"]|\d)|=[^&\s])/i;
/** A field may span two chunks, so this much of the previous chunk is searched again. */
const overlapChars = 80;
/**
 * The random key of every digest in this process. Without it, anyone who has the run's files could
 * test guesses of a password in a body.
 */
let salt: Buffer | undefined;

/** `headers` alternates names and values. */
const keysIn = (headers: readonly string[]): string[] =>
  headers.filter((value, i) => i % 2 === 1 && value && keyHeader.test(headers[i - 1]!));

/** Equal for calls with the same idempotency headers, and undefined for a call without any. */
export function idempotencyOf(headers: readonly string[]): string | undefined {
  const keys = keysIn(headers);
  return keys.length === 0 ? undefined : hash('sha256', keys.join('\n')).slice(0, 8);
}

/** Whether HTTP defines the method as idempotent, or the target or the body has a key. */
export const isRepeatable = ({ text, parameters }: Sent): boolean =>
  /^(PUT|DELETE) /.test(text) || keyField.test([text, ...parameters].join(' '));

/** Hashes one call's method, target, idempotency headers and body. */
export class CallHasher {
  readonly #hash = createHmac('sha256', (salt ??= randomBytes(16)));
  #hasKey: boolean;
  /** The last `overlapChars` of the body so far. */
  #tail = '';

  /** `headers` alternates names and values. */
  constructor(method: number, target: string, headers: readonly string[]) {
    const keys = keysIn(headers);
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
