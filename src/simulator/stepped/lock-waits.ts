/**
 * Infers lock waits from the steps of a database, while calls are traced. A statement that has no
 * result at the end of its step is waiting. The connection whose step lets it finish held the lock.
 */
import { briefOf } from '../../core/wire/brief.ts';
import type { Exchange } from '../../core/wire/exchange.ts';
import type { Call, Conversation } from '../nodejs/calls/conversation.ts';

export class LockWaits {
  /** By the server's numbers for its connections. */
  readonly conversations = new Map<number, Conversation>();
  /** The calls that started and ended in the current step, and the first closed connection. */
  #started = new Set<Call>();
  #ended: Call[] = [];
  #closed: Conversation | undefined;

  received(id: number, length: number, heldMs: number): void {
    this.#started = new Set(this.conversations.get(id)?.arrived(length, heldMs));
  }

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
    const release = this.#ended.findLast(({ exchange }) =>
      id === undefined ? exchange.isError : exchange.connection === steppedConnection,
    )?.exchange;
    const holder = release?.connection ?? this.#closed?.number;
    for (const call of this.#ended) {
      const { exchange, blockedBy } = call;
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
