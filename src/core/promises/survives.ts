/** `survives`: each fault of disks that a system copes with is a promise of its own. */
import { failsRead } from '../faults/fault-families.ts';
import type { SurvivableFault } from '../model/promises.ts';
import { hasAnyCheck } from './checks.ts';
import type { JudgingWorkload, PromiseDefinition, PromiseSentences } from './definition.ts';
import { showsLosses, whyLossesUnjudged } from './losses.ts';
import { stopsProgress } from './progress.ts';
import { isStaleRead } from './reads.ts';

const servedDisks = 'disks that dsp can serve, which `dsp doctor` checks';

export const survivesSentences: PromiseSentences = {
  what: 'The system copes with these [disk faults](docs/guides/disks.md#what-a-system-must-survive), besides a failed write or sync and a full disk',
  values:
    "a list of `'io-error'`, `'hung-disk'`, `'flipped-bit'`, `'truncated-file'`, `'removed-file'` and `'empty-disk'`",
  assumed: 'none',
  needs: servedDisks,
};

const listed = (fault: SurvivableFault, what: string, needs: string) =>
  ({
    what,
    values: `\`survives: ['${fault}']\``,
    assumed: 'not promised',
    needs,
    expected: 'true',
    accepts: (value) => value === true,
    samples: [true],
  }) satisfies Partial<PromiseDefinition<true>>;

/** In the workloads with these checkers, dsp cannot demand that a write is accepted. */
const withoutRequiredWrites = [
  'unique-ids',
  'lock',
  'watch',
  'revisions',
  'detection',
  'members',
  'bank',
  'siblings',
];

const keepsData = {
  // A queue is almost empty between steps, so its disk has little to lose.
  isJudgedBy: (workload: JudgingWorkload) =>
    showsLosses(workload) && !hasAnyCheck(workload, 'total-queue', 'delivery'),
  whyUnjudged: whyLossesUnjudged,
};

/** A stale read needs no damage, so it is no evidence against the promise. */
const damage = (fault: SurvivableFault, what: string, needs: string): PromiseDefinition<true> => ({
  ...listed(fault, what, needs),
  ...keepsData,
  isTestedBy: ({ kind }) => kind === fault,
  isBrokenBy: ({ step, finding, isLoss }) =>
    step?.fault === fault && (isLoss || !isStaleRead(finding)),
  isDoubtedBy: ({ step }) => step?.fault === fault,
});

export const survivedFaults: Readonly<Record<SurvivableFault, PromiseDefinition<true>>> = {
  'io-error': {
    ...listed('io-error', 'A failed `stat`, `open` or `read` loses no data', servedDisks),
    ...keepsData,
    hostNeed: () => 'disks',
    isTestedBy: ({ name }) => failsRead(name),
    isBrokenBy: ({ families, finding, isLoss }) =>
      families.includes('failed-read') && (isLoss || !isStaleRead(finding)),
    isDoubtedBy: ({ finding }) => finding.faults?.includes('failed-read') === true,
  },
  // `src/sweep/steps/points/hold-at-point.ts` judges it.
  'hung-disk': {
    ...listed(
      'hung-disk',
      "Writes resume within the failover time while one node's disk hangs",
      servedDisks,
    ),
    isJudgedBy: (workload) => !hasAnyCheck(workload, ...withoutRequiredWrites),
    hostNeed: () => 'disks',
    isBrokenBy: ({ finding }) => finding.type === 'blocked-by-disk',
    isDoubtedBy: stopsProgress,
  },
  'flipped-bit': damage(
    'flipped-bit',
    'A node with a flipped bit in a file serves no wrong data, and causes no data loss on other nodes',
    'real nodes that dsp starts',
  ),
  'truncated-file': damage(
    'truncated-file',
    'A node with a truncated file serves no wrong data, and causes no data loss on other nodes',
    'three replicas',
  ),
  'removed-file': damage(
    'removed-file',
    'A node with a missing file serves no wrong data, and causes no data loss on other nodes',
    'three replicas',
  ),
  'empty-disk': damage(
    'empty-disk',
    'A node with an empty data folder rejoins the cluster automatically, and causes no data loss on other nodes',
    'three replicas',
  ),
};
