/** When a user's node prints each event that an invariant reads, for the reference. */
import type { TraceEventName } from '../../src/core/model/trace.ts';

export const eventMoments: Partial<Record<TraceEventName, string>> = {
  'invariant-promised': 'at its start, for each optional invariant that the design keeps',
  'entry-appended':
    "for every entry, after the sync and before it is acknowledged; `generation` is the entry's",
  'suffix-cut':
    'when it drops conflicting entries from `index` on; not when a snapshot replaces the log',
  'segment-begun':
    'when it rolls over to a segment named `base`, whose entry `first` follows `last`; not after a snapshot',
  'segments-discarded': 'before it removes the entries below `first`',
  'snapshot-durable':
    'after the sync of a snapshot that it took or received, and at its start; `digest` must be equal for equal states',
  'high-water-mark-moved':
    "when its commit index changes, before it applies the entries; `generation` is the node's",
  'entry-applied':
    "when it applies a committed entry; `generation` is the entry's, and `digest` a checksum of its command",
  'state-digested':
    'with a checksum of its data after entry `index`; only digests with the same `scope` are compared',
  'lock-acquired': 'when it has got the lock; `generation` must grow with each holder',
  'lock-used': 'before each piece of work that only the holder may do',
  'lock-released': 'when it gives the lock up, or notices that it has lost it',
  'ballot-promised':
    'after the sync and before its reply; without `slot`, the promise is for all slots',
  'yes-voted': 'after the sync of its vote, and before it sends that',
  'version-assigned': 'after it has stored a write; `key` only if each key has its own counter',
  'leader-elected': 'when it has won, not when it becomes a candidate; repeating it is harmless',
  'leader-stepped-down': 'when it stops leading',
  'leader-followed': 'when it accepts a message of the leader of `generation`',
  'leader-missed': 'when its election timer expires, and when it grants a pre-vote',
  'election-started':
    'when it asks for votes, with the last entry of its log or snapshot; not if a winner fetches missing entries, as in Paxos',
  'generation-entered':
    'when its generation changes, and at its start after loading it; not for a pre-vote',
  'vote-granted': 'when it casts a vote that it may not change; not for a pre-vote',
  'vote-received': 'when it counts a vote as a candidate; not for a pre-vote',
  'voters-counted':
    'at its start and when the members change; during a joint change, with the smaller number',
  'updates-waiting': 'when the queue grows',
  'update-begun':
    'when it starts an update; `update` counts accepted ones from 1, `previous` was started before it, and `unfinished` still run',
  'request-answered': 'when it completes a waiting request; `request` must differ for each attempt',
  'peer-connected': 'after it has opened its channel to `peer`',
  'peer-disconnected': 'when it gives that connection up, before it opens another',
  'append-received':
    'for a numbered message; `previous` is the number before it, or 0 where a gap is allowed, as on a new connection',
  'requests-in-flight': 'when the number of outstanding requests to `peer` grows',
  'lease-renewed': 'when a grant or renewal takes effect; each grant has a new `token`',
  'lease-revoked': 'when a revocation takes effect, not when it is proposed',
  'lease-timer-set':
    'whenever it starts or restarts the timer of a lease; `clockMs` is from a monotonic clock',
  'lease-timer-fired': 'when it decides that the lease has expired; not for a release',
  'time-given':
    'once for every tick; `received` is the highest time that it has accepted since its start, or 0',
  'dated-time-given':
    'next to each `time-given`; `date` is the wall clock that the tick read, in the unit of `time`',
  'gossip-round': 'after a round in which it contacted `digests` nodes, of at most `fanOut`',
  'entry-known':
    "when it stores a version of an entry; versions must keep growing over the owner's restarts",
  'time-told':
    "when it acknowledges a transaction; `leftMs` is its `time` minus the clock's earliest bound, or 0",
  'transaction-ended':
    'when the outcome is final; `as` is `committed` or `aborted`, and a retry has a new id',
  'key-used':
    "when it accepts work as the only owner of `partition`; `change` grows with each owner, and `place` is the key's computed partition",
  'join-planned': 'when it asks for `moves` of all `partitions`; `nodes` includes it',
  'range-split':
    'when the split of the range that starts at `range` is final; keys are compared as strings',
  'lease-consulted': 'before it checks its lease for a move',
  reassigned: 'after that check, when it gives or takes a partition',
  'own-key-refused':
    'when it refuses work on its own partition; `state` is `not giving` outside a handover',
  'map-read': 'when it reads the whole map from the core',
  'changes-compacted': 'when the core no longer has the changes that it asks for',
  'value-accepted': 'after the sync and before its reply, also for its own proposal',
  'value-chosen': 'when it learns the value of a slot',
};
