/** The guarantees of an update queue, as far as a user's events can prove them. */
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { eachStream } from '../observed-judges.ts';
import { updateQueuesAreBounded, updatesKeepTheirTurn, updatesRunAlone } from './invariants.ts';

export const observedUpdatesRunAlone = observedInvariant({
  ...claimOf(updatesRunAlone),
  needs: {
    fields: { 'update-begun': ['update', 'unfinished'] },
    events: [['update-begun']],
    situation: 'an update',
    order: 'none',
  },
  begin: (group) => eachStream(group, updatesRunAlone),
});

export const observedUpdatesKeepTheirTurn = observedInvariant({
  ...claimOf(updatesKeepTheirTurn),
  needs: {
    fields: { 'update-begun': ['update', 'previous'] },
    events: [['update-begun']],
    situation: 'an update',
    order: 'none',
  },
  begin: (group) => eachStream(group, updatesKeepTheirTurn),
});

export const observedUpdateQueuesAreBounded = observedInvariant({
  ...claimOf(updateQueuesAreBounded),
  needs: {
    fields: { 'updates-waiting': ['count', 'limit'] },
    events: [['updates-waiting']],
    situation: 'a count of waiting updates',
    order: 'none',
  },
  begin: (group) => eachStream(group, updateQueuesAreBounded),
});
