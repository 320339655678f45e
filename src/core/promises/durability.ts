/** `durability`: the harshest crash that acknowledged writes survive. */
import { durabilities, type Durability } from '../model/promises.ts';
import { stepName } from '../model/step-id.ts';
import type { PromiseDefinition, Violation } from './definition.ts';
import {
  claimsOneCopy,
  isCrash,
  isLoss,
  showsLosses,
  tellsLossesApart,
  whyLossesUnjudged,
} from './losses.ts';
import { isAmong } from './values.ts';

const ofMany = (family: string): string[] =>
  ['all', 'majority'].map((target) => stepName(family, target));

const crashesBeyond: Readonly<Record<Durability, readonly string[]>> = {
  'power-loss': [],
  'minority-power-loss': ofMany('power-loss'),
  kill: ['power-loss'],
  // `restart:all` does not wait until a node has got its data back. `restart-in-turn` does.
  'minority-kill': ['power-loss', ...ofMany('kill'), 'restart:all', 'succession'],
  none: ['power-loss'],
};

const allCrashes = ['kill', 'restart', 'succession', 'crash-point', 'disk-full'];

export const durability: PromiseDefinition<Durability> = {
  what: 'Acknowledged writes survive this crash, and milder ones',
  values:
    "`'power-loss'` or `'kill'` of all nodes, `'minority-power-loss'` or `'minority-kill'` of one, or `'none'`",
  assumed: "`'power-loss'`",
  needs:
    'a workload that shows a lost write, a step with such a crash, and for a power loss, disks that dsp can serve',
  untested: 'no step with such a crash of the nodes with data was completed',

  expected: `one of ${durabilities.join(', ')}`,
  words: durabilities,
  accepts: (value) => isAmong(durabilities, value),
  samples: durabilities.filter((each) => each !== 'none'),
  disclaimer: 'none',

  isJudgedBy: showsLosses,
  whyUnjudged: whyLossesUnjudged,

  unpromisedFaults: (value, checksOf) => [
    ...crashesBeyond[value],
    ...(value === 'none' && !tellsLossesApart(checksOf()) ? allCrashes : []),
  ],
  hostNeed: (value) => (value.endsWith('power-loss') ? 'disks' : undefined),
  // After a crash of only a majority, the node that is left may restore what the others lost.
  isTestedBy: ({ faultsAtData }, value) =>
    faultsAtData.some(
      ({ family, target }) =>
        value === `minority-${family}` || (value === family && target === 'all'),
    ),
  hardestCases: () => [
    ['only-copy+power-loss+peer-away', 'only-copy+kill+peer-away'],
    ['just-installed+power-loss+quiet-restart', 'just-installed+kill+quiet-restart'],
  ],

  // A node that cannot start again serves none of its writes.
  isBrokenBy: ({ isLoss, families, exit }) =>
    isLoss ? families.some(isCrash) : exit?.isDuringStart === true && isCrash(exit.family),
  isDoubtedBy: ({ finding }) => isLoss(finding) || finding.faults?.some(isCrash) === true,
  weakerFor,
};

/** The crash must be the only fault that can explain the loss. */
function weakerFor({ isLoss, families, between, promised }: Violation): Durability | undefined {
  const crashes = between.filter(({ family }) => family === 'kill' || family === 'power-loss');
  const isOnlyCause = families.every((family) =>
    ['kill', 'power-loss', 'slow-disk'].includes(family),
  );
  if (!isLoss || !isOnlyCause || crashes.length === 0) return undefined;
  if (claimsOneCopy(promised) && !crashes.some(({ hitsAll }) => hitsAll)) return undefined;
  if (families.includes('power-loss')) return 'kill';
  // Only a replicated store has this promise, and it may keep its data in memory.
  const hasReplicas = promised.partitions !== undefined;
  return hasReplicas && crashes.every(({ hitsAll }) => hitsAll) ? 'minority-kill' : 'none';
}
