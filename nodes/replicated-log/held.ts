/**
 * Counts what a node keeps in memory, with the limit for each count on an idle node. The node
 * reports them in its status, so that leaks can be detected.
 */
import type { Held } from '../../src/core/seams/system.ts';
import { logEntriesMax } from '../kit/log-bound.ts';
import type { OpenConnections } from '../kit/open-connections.ts';
import type { IdempotentReceiver } from '../patterns/idempotent-receiver/idempotent-receiver.ts';
import type { Leases } from '../patterns/lease/lease.ts';
import type { RequestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';
import type { StateWatch } from '../patterns/state-watch/state-watch.ts';
import type { WriteAheadLog } from '../patterns/write-ahead-log/write-ahead-log.ts';
import type { Options } from './options.ts';

export interface Holding {
  readonly waiting: Pick<RequestWaitingList<string, never>, 'size'>;
  readonly proposals: Pick<RequestWaitingList<string, never>, 'size'>;
  readonly replies: Pick<IdempotentReceiver<never>, 'clients'>;
  readonly leases: Pick<Leases, 'held'>;
  readonly stateWatch: Pick<StateWatch, 'watchers'>;
  readonly log: Pick<WriteAheadLog<unknown>, 'first' | 'last'>;
  readonly others: readonly unknown[];
  readonly fromPeers: Pick<OpenConnections, 'count'>;
  readonly watching: Pick<OpenConnections, 'count'>;
}

export const heldBy = (options: Options, node: Holding): Readonly<Record<string, Held>> => ({
  // Even idle clients renew their leases, so one request for each lease may be in flight.
  'waiting requests': { count: node.waiting.size(), max: node.leases.held.size },
  'changes that wait for a quorum': { count: node.proposals.size(), max: node.leases.held.size },
  // `+ 1`: one reply is kept for each of the last so many entries, and one for the newest.
  'remembered replies': {
    count: node.replies.clients(),
    max: options['reply-kept-for-entries'] + 1,
  },
  'connections from peers': { count: node.fromPeers.count(), max: node.others.length },
  /** A watch ends with its connection. */
  watches: { count: node.stateWatch.watchers(), max: node.watching.count() },
  leases: { count: node.leases.held.size, max: options['leases-max'] },
  'log entries': {
    count: node.log.last.index - node.log.first + 1,
    max: logEntriesMax(options, options['entries-kept-below-snapshot']),
  },
});
