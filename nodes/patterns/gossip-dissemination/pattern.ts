/** Registry entry of the pattern Gossip Dissemination. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { ownEntriesBugs, partnersBugs, versionedEntriesBugs } from './bugs.ts';
import { gossipEvents } from './events.ts';
import { fanOutKept, newsReachAll, versionsNeverGoBack } from './invariants.ts';
import { observedFanOutKept, observedVersionsNeverGoBack } from './observed.ts';

export const gossipDisseminationPattern = {
  description: 'each node sends what it knows to a few random others, until all know it',
  system: 'gossip',
  workload: 'set',
  nemeses: ['partition', 'kill', 'pause'],
  bugs: { ...partnersBugs, ...versionedEntriesBugs, ...ownEntriesBugs },
  events: gossipEvents,
  invariants: [versionsNeverGoBack, fanOutKept, newsReachAll],
  observed: [observedVersionsNeverGoBack, observedFanOutKept],
} satisfies Pattern;
