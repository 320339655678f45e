/** The guarantees of a channel, as far as a user's events can prove them. */
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { eachStream } from '../observed-judges.ts';
import { appendsArriveInOrder, oneConnectionToEachPeer } from './invariants.ts';

export const observedOneConnection = observedInvariant({
  ...claimOf(oneConnectionToEachPeer),
  needs: {
    fields: { 'peer-connected': ['peer'], 'peer-disconnected': ['peer'] },
    events: [['peer-connected'], ['peer-disconnected']],
    situation: 'a new connection to a peer',
    order: 'stream',
    complete: true,
  },
  begin: (group) =>
    eachStream(group, oneConnectionToEachPeer, ({ event }) => event === 'peer-connected'),
});

export const observedAppendsArriveInOrder = observedInvariant({
  ...claimOf(appendsArriveInOrder),
  needs: {
    fields: { 'append-received': ['peer', 'generation', 'append', 'previous'] },
    events: [['append-received']],
    situation: 'an append that follows another',
    order: 'none',
  },
  begin: (group) =>
    eachStream(
      group,
      appendsArriveInOrder,
      (event) => event.event === 'append-received' && event.previous > 0,
    ),
});
