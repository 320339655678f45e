/**
 * Reads lock waits off the steps of a server, while calls are traced. A statement that has no
 * result at the end of its step is waiting, and the connection whose step lets it finish has held
 * the lock.
 */
import { briefOf } from '../../core/wire/brief.ts';
import type { Exchange } from '../../core/wire/exchange.ts';
import type { Call, Conversation } from '../nodejs/calls/conversation.ts';

export class LockWaits {
  /** By the server's numbers for its connections. */
  readonly conversations = new Map<number, Conversation>();
  /** What has happened in the current step. */
  #begun = new Set<Call>();
  #ended: Call[] = [];
  #closed: Conversation | undefined;

  received(id: number, length: number, heldMs: number): void {
    this.#begun = new Set(this.conversations.get(id)?.arrived(length, heldMs));
  }

  sent(id: number, bytes: Uint8Array): void {
    for (const call of this.conversations.get(id)?.answered(bytes) ?? []) this.#ended.push(call);
  }

  closed(id: number): void {
    this.#closed ??= this.conversations.get(id);
    this.conversations.delete(id);
  }

  /** Without an `id`, a timeout has ended the holder's statement or its connection. */
  stepped(id: number | undefined): void {
    const input = this.conversations.get(id ?? -1)?.number;
    const release = this.#ended.findLast(({ exchange }) =>
      id === undefined ? exchange.isError : exchange.connection === input,
    )?.exchange;
    const holder = release?.connection ?? this.#closed?.number;
    for (const call of this.#ended) {
      const { exchange, blockedBy } = call;
      const blocker =
        blockedBy && this.conversations.values().find(({ tap }) => tap.session === blockedBy);
      if (blocker) exchange.waitedFor = { connection: blocker.number, until: 'deadlock' };
      else if (holder !== undefined && holder !== exchange.connection && !this.#begun.has(call))
        exchange.waitedFor = { connection: holder, until: nameOf(release) };
    }
    this.#begun = new Set();
    this.#ended = [];
    this.#closed = undefined;
  }
}

function nameOf(release: Exchange | undefined): string {
  if (release === undefined) return 'disconnection';
  const { protocol, text, isError } = release;
  const [verb = ''] = /\w+/.exec(protocol ? briefOf(protocol, text) : text) ?? [];
  return isError ? 'error' : verb.toUpperCase();
}
