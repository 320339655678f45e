/**
 * Counts what a node keeps in memory, with the limit for each count on an idle node. The node
 * reports them in its status, so that leaks can be detected.
 */
import type { Held } from '../../src/core/seams/system.ts';
import { logEntriesMax } from '../kit/log-bound.ts';
import type { OpenConnections } from '../kit/open-connections.ts';
import type { IdempotentReceiver } from '../patterns/idempotent-receiver/idempotent-receiver.ts';
import type { Acceptor } from '../patterns/paxos/acceptor.ts';
import type { Journal } from '../patterns/paxos/journal.ts';
import { slotsOpenMax } from '../patterns/paxos/member.ts';
import type { RequestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';
import type { Options } from './options.ts';

export interface Holding {
  readonly waiting: Pick<RequestWaitingList<string, never>, 'size'>;
  readonly proposals: Pick<RequestWaitingList<string, never>, 'size'>;
  readonly replies: Pick<IdempotentReceiver<never>, 'clients'>;
  readonly acceptor: Pick<Acceptor<never>, 'size'>;
  readonly journal: Pick<Journal<never>, 'size'>;
  readonly others: readonly unknown[];
  readonly fromPeers: Pick<OpenConnections, 'count'>;
}

export const heldBy = (options: Options, node: Holding): Readonly<Record<string, Held>> => ({
  'waiting requests': { count: node.waiting.size(), max: 0 },
  'changes that wait to be chosen': { count: node.proposals.size(), max: 0 },
  // `+ 1`: one reply is kept for each of the last so many slots, and one for the newest.
  'remembered replies': { count: node.replies.clients(), max: options['reply-kept-for-slots'] + 1 },
  'connections from peers': { count: node.fromPeers.count(), max: node.others.length },
  // Chosen values that are kept for lagging nodes, and those of slots that are still undecided.
  'accepted values': { count: node.acceptor.size, max: options['values-kept'] + slotsOpenMax },
  'journal records': { count: node.journal.size, max: logEntriesMax(options, 0) },
});
