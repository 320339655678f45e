/**
 * Infers which statements of a database waited for a lock, and for which connection, in a run whose
 * requests are traced.
 *
 * The simulator runs the database in steps: it delivers one input, and lets the server run until it
 * is idle. So a statement that has no result at the end of its step is waiting. If it finishes in a
 * later step, the connection that caused that step held the lock.
 */
import { briefOf } from '../../wire/brief.ts';
import type { Exchange } from '../../core/model/exchange.ts';
import type { TracedCall, Conversation } from '../nodejs/calls/conversation.ts';

export class LockWaits {
  /**
   * The traced connections, by the server's `id` for them. A conversation's own `number`, which
   * exchanges refer to, is a different one.
   */
  readonly conversations = new Map<number, Conversation>();
  /** The calls (requests) that started in the current step. */
  #started = new Set<TracedCall>();
  /** The calls that ended in the current step. */
  #ended: TracedCall[] = [];
  /** The first connection that closed in the current step. */
  #closed: Conversation | undefined;

  /** The server reads `length` bytes, which had been held back for `heldMs`. */
  received(id: number, length: number, heldMs: number): void {
    this.#started = new Set(this.conversations.get(id)?.arrived(length, heldMs));
  }

  /** The server writes to a connection. */
  sent(id: number, bytes: Uint8Array): void {
    for (const call of this.conversations.get(id)?.answered(bytes) ?? []) this.#ended.push(call);
  }

  closed(id: number): void {
    this.#closed ??= this.conversations.get(id);
    this.conversations.delete(id);
  }

  /**
   * Ends a step, and records what its finished calls waited for. `id` is the connection that caused
   * the step. Without one, a timeout has ended the lock holder's statement or connection.
   */
  stepped(id: number | undefined): void {
    const steppedConnection = this.conversations.get(id ?? -1)?.number;
    // The statement that released the lock: the last to end on the stepped connection or, after a
    // timeout, the last that failed. Without one, a closed connection released it.
    const release = this.#ended.findLast(({ exchange }) =>
      id === undefined ? exchange.isError : exchange.connection === steppedConnection,
    )?.exchange;
    const holder = release?.connection ?? this.#closed?.number;
    for (const call of this.#ended) {
      const { exchange, blockedBy } = call;
      // A deadlock error names the blocking session (`blockedBy`), so nothing has to be inferred.
      const blocker =
        blockedBy && this.conversations.values().find(({ tap }) => tap.session === blockedBy);
      if (blocker) exchange.waitedFor = { connection: blocker.number, until: 'deadlock' };
      else if (holder !== undefined && holder !== exchange.connection && !this.#started.has(call))
        exchange.waitedFor = { connection: holder, until: describeRelease(release) };
    }
    this.#started = new Set();
    this.#ended = [];
    this.#closed = undefined;
  }
}

/** Names the event that released the lock, such as `COMMIT`. */
function describeRelease(release: Exchange | undefined): string {
  if (release === undefined) return 'disconnection';
  const { protocol, text, isError } = release;
  const [verb = ''] = /\w+/.exec(protocol ? briefOf(protocol, text) : text) ?? [];
  return isError ? 'error' : verb.toUpperCase();
}
