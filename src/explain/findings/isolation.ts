/** The anomalies of transactions. Their meanings are those that the checkers print. */
import {
  cycleMeanings,
  cycleNames,
  simpleMeanings,
  variants,
} from '../../../checkers/isolation/levels/anomalies.ts';
import type { FindingGroup } from './description.ts';

/** What each kind of cycle consists of. */
const dependencies: Readonly<Record<(typeof cycleNames)[number], string>> = {
  G0: 'only writes',
  G1c: 'writes, and reads of those writes',
  'G-single-item': 'one read of an overwritten value',
  'G-nonadjacent-item': 'several reads of overwritten values, no two in a row',
  'G2-item': 'reads of overwritten values in any positions',
};

const variantRemarks: Readonly<Record<(typeof variants)[number], string>> = {
  '': '',
  '-process': ". It depends on the order of one client's transactions",
  '-realtime': '. It depends on real time: one transaction ended before another began',
};

const cyclesWith = (variant: (typeof variants)[number]): [string, string][] =>
  cycleNames.map((name) => [
    name + variant,
    `${cycleMeanings[name]}. The cycle has ${dependencies[name]}${variantRemarks[variant]}`,
  ]);

export const isolationFindings: FindingGroup = {
  source: 'transactions',
  effect: 'isolation',
  next: '`dsp open` shows the transactions involved. If the database promises a weaker level, declare its `isolation`.',
  page: 'docs/reference/checkers.md#anomalies',
  types: {
    ...Object.fromEntries(cyclesWith('')),
    ...simpleMeanings,
    'read-committed-cycle': 'no order of commits satisfies read committed',
    'read-atomic-cycle': 'no order of commits lets each transaction see all or none of another',
  },
};

/** The reference has one sentence about these suffixes, and no rows. */
export const cycleVariantFindings: FindingGroup = {
  ...isolationFindings,
  types: Object.fromEntries(variants.filter(Boolean).flatMap(cyclesWith)),
};
