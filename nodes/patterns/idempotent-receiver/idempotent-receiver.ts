/**
 * Idempotent Receiver: a request that arrives twice takes effect once, and gets the same reply both
 * times.
 *
 * Requests are identified by client and number. A client numbers its requests upwards and has one
 * at a time, so remembering its last reply is enough. The replies are part of the replicated state.
 * Remembering them on the leader only is wrong:
 *   leader A executes request 7 and dies before it replies; the client sends 7 to the next leader
 *     B;
 *   B has the entry in its log, but not the reply, and executes 7 again.
 * For the same reason replies expire by log position and not by a clock: a client that sent nothing
 * for `keptForEntries` entries is forgotten at the same entry on every node. That must be longer
 * than any retry can take.
 */
import type { ReplicatedState } from '../low-water-mark/replicated-state.ts';
import type { LogIndex } from '../write-ahead-log/entry.ts';

/** Unique within a cluster. */
export interface RequestId {
  readonly client: string;
  /** Grows with each request of the client. */
  readonly number: number;
}

/** The request's id as a string, for use as a map key. */
export const correlationId = ({ client, number }: RequestId): string => `${client}#${number}`;

export interface IdempotentReceiver<Reply> extends ReplicatedState<SavedReplies<Reply>> {
  /** Executes the request unless it has been executed; returns the first reply in either case. */
  receive(at: LogIndex, request: RequestId, execute: () => Reply): Reply;
  /**
   * The stored reply to a repeated request, on the leader; undefined if the request has to go
   * through the log. This only saves a log entry for each retry: correctness does not depend on it.
   */
  replyTo(request: RequestId): Reply | undefined;
  /** How many clients' last replies are kept. */
  clients(): number;
}

/** Each client's last reply, ordered by the age of its last request, oldest first. */
export type SavedReplies<Reply> = readonly (readonly [client: string, KeptReply<Reply>])[];

/** A client's last request, and where in the log it was applied. */
export interface KeptReply<Reply> {
  readonly number: number;
  readonly reply: Reply;
  readonly at: LogIndex;
}

export interface ReceiverOptions<Reply> {
  readonly keptForEntries: number;
  /** The reply to a request that is older than the client's last one. */
  readonly forgotten: Reply;
}

export type MakeIdempotentReceiver = typeof idempotentReceiver;

/** Keeps the last reply to each client, and forgets clients that were silent for long. */
export function idempotentReceiver<Reply>(
  options: ReceiverOptions<Reply>,
): IdempotentReceiver<Reply> {
  /** The client whose last request is the oldest comes first. */
  const last = new Map<string, KeptReply<Reply>>();

  const forgetBefore = (at: number): void => {
    for (const [client, kept] of last) {
      if (kept.at >= at) return;
      last.delete(client);
    }
  };

  return {
    receive(at, { client, number }, execute) {
      forgetBefore(at - options.keptForEntries);
      const kept = last.get(client);
      if (kept !== undefined && number < kept.number) return options.forgotten;
      const reply = kept?.number === number ? kept.reply : execute();
      last.delete(client);
      last.set(client, { number, reply, at });
      return reply;
    },
    save: () => [...last],
    load(saved) {
      last.clear();
      for (const [client, kept] of saved) last.set(client, kept);
    },
    replyTo({ client, number }) {
      const kept = last.get(client);
      return kept?.number === number ? kept.reply : undefined;
    },
    clients: () => last.size,
  };
}
