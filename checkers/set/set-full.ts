/**
 * The `set-full` checker: every element that is known to be in the set stays there. It also
 * measures how long each took to become visible to all.
 *
 * An element is *known* from the first result that proves it: that of its add, or of a read that
 * contains it. A read without it that was invoked after that is *late*. If a later read contains
 * the element it is *stable*, and was stale in between; otherwise it is *lost*. In doubt, a read
 * that overlaps one without the element counts as later. But an element that is missing from any
 * node's final read is not stable, whatever other reads have (`final-round.ts`).
 */
import { hasTime, type Operation } from '../../src/core/history/operation.ts';
import { grouped } from '../../src/core/text/numbers.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import type { HistoryEnding } from '../claims/ending.ts';
import { violation, withStory } from '../claims/findings.ts';
import {
  numberOption,
  type RawCheckerOptions,
  readCheckerOptions,
  booleanOption,
} from '../claims/options.ts';
import type { Meter } from '../meter.ts';
import { counted, share, whoAndWhen } from '../claims/shown.ts';
import { describeAtom } from '../linearizability/models/values.ts';
import {
  type Elements,
  setElementsOf,
  setReadsOf,
  type SetRead,
  neverAddedElements,
} from './elements.ts';
import { type Fate, fatesOf } from './fates.ts';
import { finalRoundOf } from './final-round.ts';

/**
 * `staleIsViolation`: a single late read violates the claim, as for a linearizable set; with
 * `staleMsMax` only if it is late by at least that. `eventual`: only the final reads need all
 * elements, so without them no element is reported as lost. `acknowledgedOnly`: a read does not
 * make an element known, because in a quorum store the next read may ask other nodes.
 */
export function setFullFrom(options: RawCheckerOptions): Claim {
  const {
    staleIsViolation = false,
    staleMsMax = 0,
    eventual = false,
    acknowledgedOnly = false,
  } = readCheckerOptions('set-full', options, {
    staleIsViolation: booleanOption,
    staleMsMax: numberOption,
    eventual: booleanOption,
    acknowledgedOnly: booleanOption,
  });
  return {
    name: 'set-full',
    description: staleIsViolation
      ? `every read has every element that was known ${staleMsMax > 0 ? `${staleMsMax} ms ` : ''}before it, and none that was never added`
      : 'no element that is known to be in the set is lost, and none is read that was never added',
    reads: ['add', 'read'],
    objects: 'by-key',
    judge: (operations, meter, ending) =>
      judge(operations, meter, ending, {
        staleIsViolation,
        staleMsMax,
        eventual,
        acknowledgedOnly,
      }),
    held: ({
      elementsStable = 0,
      elementsNeverRead = 0,
      elementsStale = 0,
      staleMsMax: longestMs,
    }) =>
      [
        `${counted(elementsStable, 'element')} stable, ${elementsNeverRead} never read`,
        ...(elementsStale > 0
          ? [`${elementsStale} stale${longestMs === undefined ? '' : ` for up to ${longestMs} ms`}`]
          : []),
      ].join(', '),
    unread: ({ elementsNeverRead = 0, elementsStable = 0 }) => [
      elementsNeverRead,
      elementsNeverRead + elementsStable,
      'element',
    ],
    violated: {
      'lost-element': (count, { elementsStable = 0 }) =>
        `${share(count, count + elementsStable, 'element')} known to be in the set are lost`,
      'stale-read': (count, { elementsStable = 0 }) =>
        `${share(count, elementsStable, 'element')} were missing from a later read`,
    },
  };
}

interface Options {
  readonly staleIsViolation: boolean;
  readonly staleMsMax: number;
  readonly eventual: boolean;
  readonly acknowledgedOnly: boolean;
}

function judge(
  operations: readonly Operation[],
  meter: Meter,
  ending: HistoryEnding,
  { staleIsViolation, staleMsMax, eventual, acknowledgedOnly }: Options,
): ClaimJudgement {
  const elements = setElementsOf(operations);
  const reads = setReadsOf(operations, ending);
  const round = finalRoundOf(operations, reads, ending);
  // A run starts its final reads once the cluster has settled, which may be sooner than
  // `staleMsMax` after an add. So even a final read may be that stale.
  const toleratedMs = staleIsViolation && ending.hasPhases ? staleMsMax : 0;
  const fates = fatesOf(
    elements,
    reads,
    { reads: round.reads, toleratedMs },
    meter,
    acknowledgedOnly,
  );
  // An element is `partial` if some final reads have it and others do not.
  const withKind = (kind: Fate['kind']) => fates.filter((fate) => fate.kind === kind);
  const missing = [...withKind('lost'), ...withKind('partial')];
  // An eventual set may still deliver any element, unless the history has marked final reads.
  const mayBeLate = eventual && !(round.isRecorded && round.reads.length > 0);
  const isLost = ({ kind }: Fate) =>
    !mayBeLate && (kind === 'lost' || (kind === 'partial' && round.provesLoss));
  const lost = missing.filter(isLost);
  const stale = fates.filter(
    (fate) => fate.late !== undefined && fate.kind !== 'lost' && !isLost(fate),
  );
  const tooStale = stale.filter(({ staleMs }) => staleIsViolation && staleMs >= staleMsMax);
  const rivals = survivingRivals(fates);
  return {
    findings: [
      ...lost.map((fate) =>
        fate.kind === 'lost'
          ? lostFinding(fate, rivals.get(fate))
          : partialFinding(fate, round.reads),
      ),
      ...tooStale.map(staleFinding),
      ...neverAddedElements(reads, elements),
    ],
    figures: {
      elementsAttempted: elements.size,
      elementsStable: withKind('stable').length,
      elementsLost: lost.length,
      elementsNeverRead: withKind('never-read').length,
      elementsStale: stale.length,
      ...(stale.every(({ late }) => hasTime(late!)) && {
        staleMsMax: stale.reduce((max, { staleMs }) => Math.max(max, staleMs), 0),
      }),
    },
    ...vacuityOf(elements, fates, reads.length),
    ...(lost.length < missing.length ? { undecided: mayBeLate ? endedEarly : stillSpreading } : {}),
  };
}

const endedEarly = 'elements were missing when the run ended, before its final reads';
const stillSpreading = 'some of the last reads lack elements that may still have been replicating';

function vacuityOf(
  elements: Elements,
  fates: readonly Fate[],
  reads: number,
): Pick<ClaimJudgement, 'vacuous'> {
  const acknowledged = fates.filter(({ element }) => elements.get(element)!.acknowledged);
  if (acknowledged.length === 0) return { vacuous: 'no add was acknowledged' };
  if (reads === 0) return { vacuous: 'no read succeeded' };
  return acknowledged.every(({ kind }) => kind === 'never-read')
    ? { vacuous: 'no read came after an acknowledged add' }
    : {};
}

/** For each lost add, finds a concurrent add nearby that survived, which suggests a lost update. */
function survivingRivals(fates: readonly Fate[]): Map<Fate, Fate | undefined> {
  const rivals = new Map<Fate, Fate | undefined>();
  for (const [i, fate] of fates.entries()) {
    if (fate.kind !== 'lost') continue;
    const { invokeIndex, completeIndex } = fate.known!;
    const overlaps = ({ kind, known }: Fate) =>
      kind === 'stable' &&
      known?.f === 'add' &&
      known.invokeIndex < completeIndex! &&
      known.completeIndex! > invokeIndex;
    rivals.set(fate, fates.slice(Math.max(0, i - neighbours), i + neighbours).find(overlaps));
  }
  return rivals;
}

/** How many elements before and after a lost one are searched for a concurrent add. */
const neighbours = 10;

const provedBy = (known: Operation): string =>
  `${known.f === 'add' ? 'added' : 'seen'} by ${whoAndWhen(known)}`;

const lostFinding = (
  { element, known, lastSeen, firstMissed }: Fate,
  rival: Fate | undefined,
): Finding =>
  withStory(
    violation(
      'lost-element',
      `element ${describeAtom(element)}, ${provedBy(known!)}, is in no read after operation ${firstMissed!.invokeIndex}`,
      [...new Set([firstMissed!, known!, lastSeen ?? rival?.known ?? known!])],
    ),
    lastSeen === undefined
      ? `No read ever had it${rival ? `; the concurrent add of ${describeAtom(rival.element)} by client ${rival.known!.process} survived` : ''}.`
      : `It was last in a read of ${whoAndWhen(lastSeen)}, and gone for ${whoAndWhen(firstMissed!)}.`,
  );

function partialFinding({ element, known, late }: Fate, final: readonly SetRead[]): Finding {
  const finding = violation(
    'lost-element',
    `element ${describeAtom(element)}, ${provedBy(known!)}, is missing from the final read of client ${late!.process}`,
    [late!, known!],
  );
  const having = final.filter(({ elements }) => elements.has(element)).length;
  return withStory(finding, `It is in ${having} of the ${final.length} final reads.`);
}

const staleFinding = ({ element, known, late, staleMs }: Fate): Finding =>
  violation(
    'stale-read',
    `element ${describeAtom(element)}, ${provedBy(known!)}, is not in a read of client ${late!.process} ${hasTime(late!) ? `${grouped(staleMs)} ms ` : ''}later`,
    [late!, known!],
  );
