/**
 * Remembers the requests of each connection's open transaction. A `COMMIT` has no values, so only
 * the requests before it show whose reply was lost.
 */
import type { Redactable } from '../protocols/common/redaction.ts';
import type { OpenExchange } from './policy.ts';

const requestsMax = 16;
const textCharsMax = 4096;

export class TransactionRequests {
  readonly #byConnection = new Map<number, Set<OpenExchange>>();

  /** Adds the requests that await a reply. A request outside a transaction starts a new list. */
  add(requests: ReadonlySet<OpenExchange>): void {
    const [first] = requests;
    if (first === undefined) return;
    const { connection } = first.exchange;
    const earlier = first.isInTransaction ? this.#byConnection.get(connection) : undefined;
    const all = earlier ?? new Set();
    for (const request of requests) if (all.size < requestsMax) all.add(request);
    this.#byConnection.set(connection, all);
  }

  /** The first requests of the transaction that `requests` belong to. Not redacted. */
  of(requests: ReadonlySet<OpenExchange>): Redactable[] {
    const [first] = requests;
    const all = (first && this.#byConnection.get(first.exchange.connection)) ?? [];
    return Array.from(all, ({ exchange: { protocol, text, parameters } }) => ({
      ...(protocol !== undefined && { protocol }),
      text: text.slice(0, textCharsMax),
      parameters,
    }));
  }

  clear(): void {
    this.#byConnection.clear();
  }
}
