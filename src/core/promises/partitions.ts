/** `partitions`: whether acknowledged writes survive when a running node is replaced. */
import { partitionOutcomes, type PartitionOutcome } from '../model/promises.ts';
import type { PromiseDefinition } from './definition.ts';
import {
  claimsOneCopy,
  isSeparation,
  showsLosses,
  tellsLossesApart,
  whyLossesUnjudged,
} from './losses.ts';
import { isAmong } from './values.ts';

/** Each of these can make the others replace a node that goes on accepting writes. */
const separations = ['partition', 'pause', 'succession', 'flaky-link', 'slow-link', 'hung-call'];

export const partitions: PromiseDefinition<PartitionOutcome> = {
  what: 'Acknowledged writes survive when a node is cut off or paused',
  values: "`'keeps-writes'`, `'may-lose-writes'`",
  assumed: "`'keeps-writes'` with several nodes, unless `durability` is `'none'`",
  needs: 'a workload that shows a lost write, and a step that cuts off a node which accepts writes',
  untested: 'no step that cuts off a writing node was completed',

  expected: `one of ${partitionOutcomes.join(', ')}`,
  words: partitionOutcomes,
  accepts: (value) => isAmong(partitionOutcomes, value),
  samples: ['keeps-writes'],
  disclaimer: 'may-lose-writes',

  isJudgedBy: showsLosses,
  whyUnjudged: whyLossesUnjudged,

  unpromisedFaults: (value, checksOf) =>
    value === 'may-lose-writes' && !tellsLossesApart(checksOf()) ? separations : [],
  isTestedBy: ({ cutsOffWriter }) => cutsOffWriter === true,

  isBrokenBy: ({ isLoss, families }) => isLoss && families.some(isSeparation),
  isDoubtedBy: ({ finding }) =>
    finding.kind === 'safety' && finding.faults?.some(isSeparation) === true,
  weakerFor: ({ families, between, promised }) =>
    families.every(isSeparation) &&
    between.some(({ family }) => isSeparation(family)) &&
    !claimsOneCopy(promised)
      ? 'may-lose-writes'
      : undefined,
};
