/**
 * Serves reads that need no two-phase commit: all keys belong to one node, or are read at a past
 * time.
 *
 * The owner waits until no transaction holds the keys, because one that is in doubt may already be
 * committed elsewhere. Later transactions commit after the time that is read, because the owner's
 * clock has passed it by then.
 */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { ask } from '../kit/ask.ts';
import type { RequestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';
import type { Locks } from '../patterns/two-phase-commit/locks.ts';
import type { ReadReply, ReadRequest, TimedValue } from './messages.ts';
import type { VersionedStore } from './values.ts';

export interface ReadSource {
  readonly locks: Locks;
  readonly values: Pick<VersionedStore, 'at'>;
  /** The earliest time whose versions are kept. */
  readonly keptFrom: () => number;
}

/** On the owner: replies to a read once no transaction holds its keys. */
export function serveRead(
  { locks, values, keptFrom }: ReadSource,
  { question: requestId, keys, at = Infinity }: ReadRequest,
  respond: (reply: ReadReply) => void,
): void {
  // The lock is taken only to wait for the transactions that hold these keys.
  locks.acquire(requestId, keys, () => {
    locks.release(requestId);
    const seen = at >= keptFrom() ? keys.map((key) => values.at(key, at)) : 'discarded';
    respond({ kind: 'read-answer', question: requestId, seen });
  });
}

export interface OwnerReads {
  /** Reads keys of one owner; rejects with a SessionError if there is no reply in time. */
  ask(owner: NodeId, keys: readonly string[], at?: number): Promise<readonly TimedValue[]>;
  receive(reply: ReadReply): void;
}

export interface ReadingOptions {
  /** Returns an id that no request of this or another node has had. */
  readonly nextId: () => string;
  /** The requests that wait for their replies. */
  readonly waiting: RequestWaitingList<string, ReadReply['seen']>;
  /** False if nothing was sent. */
  readonly send: (to: NodeId, request: ReadRequest) => boolean;
}

/** On the requesting node: asks owners for values, without retries. */
export const reading = ({ nextId, waiting, send }: ReadingOptions): OwnerReads => ({
  async ask(owner, keys, at) {
    const requestId = nextId();
    const seen = await ask(waiting, requestId, () =>
      send(owner, { kind: 'read', question: requestId, keys, at }),
    );
    if (seen === undefined) throw new SessionError('read-unanswered');
    if (seen === 'discarded') throw new SessionError('snapshot-discarded');
    if (seen === 'not mine') throw new SessionError('partition-moving');
    return seen;
  },
  receive: ({ question: requestId, seen }) => waiting.complete(requestId, seen),
});
