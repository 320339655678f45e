/** Wrong on purpose: gossip that misses nodes, spreads wrong entries, or sends too much. */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { writeAheadLogBugs } from '../write-ahead-log/bugs.ts';
import type { OpenLog } from '../write-ahead-log/write-ahead-log.ts';
import { partners, type MakePartners } from './partners.ts';
import { entriesBy, type MakeVersionedEntries } from './versioned-entries.ts';

/** Gossip with the wrong partners, or with too many. */
export const partnersBugs = {
  'fixed-neighbour': {
    mistake: 'keeps gossiping with the nodes it reached last, so two halves never reconnect',
    shows: { under: ['partition'], as: ['news-reach-all', 'not-converged'] },
    part(random, fanOut) {
      const randomPartners = partners(random, fanOut);
      let neighbours = new Set<NodeId>();
      return {
        choose(others) {
          const chosen = [...neighbours];
          neighbours = new Set();
          return chosen.length > 0 ? chosen : randomPartners.choose(others);
        },
        receive: (partner) => void neighbours.add(partner),
      };
    },
  },
  flood: {
    mistake: 'sends its digest to all others in each round',
    shows: { under: ['partition', 'kill'], as: ['fan-out-kept'] },
    part: (random, fanOut) => ({ ...partners(random, fanOut), choose: (others) => others }),
  },
} satisfies PlantedBugs<MakePartners>;

/** Entries that are not merged by their versions. */
export const versionedEntriesBugs = {
  'merge-by-arrival': {
    mistake: 'keeps the entry that arrived last instead of the newest one',
    shows: {
      under: ['slow-link', 'partition'],
      as: ['versions-never-go-back', 'lost-element', 'not-converged'],
    },
    part: () => entriesBy(() => true),
  },
} satisfies PlantedBugs<MakeVersionedEntries>;

/** How a node reads back its own entries before it sends them to others. */
export const ownEntriesBugs = {
  // Amazon S3, 20 July 2008: single bits of messages were flipped, the messages were still valid,
  // and servers spread the wrong state by gossip. All of them had to be stopped
  // (https://status.aws.amazon.com/s3-20080720.html).
  'no-checksum': {
    mistake: 'reads its entries without comparing checksums, and spreads a flipped bit by gossip',
    shows: {
      under: ['disk-damage'],
      as: ['unexpected-element', 'lost-element', 'not-converged', 'unexpected-exit'],
    },
    part: writeAheadLogBugs['no-checksum'].part,
  },
} satisfies PlantedBugs<OpenLog>;
