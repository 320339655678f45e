/**
 * The parts of a gossiping node that a planted bug (a deliberately wrong implementation, which
 * tests must catch) can replace. Each line gives the pattern that the bugs are listed under, the
 * correct part, and its wrong versions. `nodeParts.with(bugs)` returns the parts for one run.
 */
import { replaceable, replaceableParts } from '../kit/parts.ts';
import {
  ownEntriesBugs,
  partnersBugs,
  versionedEntriesBugs,
} from '../patterns/gossip-dissemination/bugs.ts';
import { partners } from '../patterns/gossip-dissemination/partners.ts';
import { versionedEntries } from '../patterns/gossip-dissemination/versioned-entries.ts';
import { openWriteAheadLog } from '../patterns/write-ahead-log/write-ahead-log.ts';

export const nodeParts = replaceableParts({
  partners: replaceable('gossip-dissemination', partners, partnersBugs),
  versionedEntries: replaceable('gossip-dissemination', versionedEntries, versionedEntriesBugs),
  openWriteAheadLog: replaceable('gossip-dissemination', openWriteAheadLog, ownEntriesBugs),
});

export type Parts = ReturnType<typeof nodeParts.with>;
