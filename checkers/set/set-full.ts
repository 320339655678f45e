/**
 * set-full: every element that is known to be in the set stays there. It also measures how long
 * each took to become visible to all.
 *
 * An element is *known* from the first answer that proves it: its add's, or that of a read that
 * contains it. A read without it that was invoked after that is *late*. If a later read contains
 * the element it is *stable*, and was stale in between; otherwise it is *lost*. In doubt, a read
 * that overlaps one without the element counts as later.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import { grouped } from '../../src/core/numbers.ts';
import type { Finding } from '../../src/core/verdict.ts';
import type { Claim, Judgement } from '../claims/claim.ts';
import { violation, withStory } from '../claims/findings.ts';
import { aNumber, type GivenOptions, readOptions, yesOrNo } from '../claims/options.ts';
import type { Meter } from '../meter.ts';
import { counted, share, whoAndWhen } from '../claims/shown.ts';
import { describeAtom } from '../linearizability/models/values.ts';
import { elementsOf, readsOf, strangersIn } from './elements.ts';
import { type Fate, fatesOf } from './fates.ts';

/**
 * `staleIsViolation`: a single late read violates the claim, as for a linearizable set; with
 * `staleMsMax` only if it is late by at least that. `eventual`: only the final reads need all
 * elements, so without them no element is reported as lost.
 */
export function setFullFrom(given: GivenOptions): Claim {
  const {
    staleIsViolation = false,
    staleMsMax = 0,
    eventual = false,
  } = readOptions('set-full', given, {
    staleIsViolation: yesOrNo,
    staleMsMax: aNumber,
    eventual: yesOrNo,
  });
  const violatesFromMs = staleIsViolation ? staleMsMax : Infinity;
  return {
    name: 'set-full',
    description: staleIsViolation
      ? `every read has every element that was known ${staleMsMax > 0 ? `${staleMsMax} ms ` : ''}before it, and none that was never added`
      : 'no element that is known to be in the set is lost, and none is read that was never added',
    reads: ['add', 'read'],
    objects: 'by-key',
    judge(operations, meter, finalReads) {
      const judgement = judge(operations, meter, violatesFromMs);
      if (!eventual || judgement.figures['elementsLost'] === 0 || finalReads() !== undefined)
        return judgement;
      return {
        ...judgement,
        findings: judgement.findings.filter(({ type }) => type !== 'lost-element'),
        undecided: 'elements were missing when the run ended, before its final reads',
      };
    },
    held: ({ elementsStable = 0, elementsNeverRead = 0, elementsStale = 0, staleMsMax = 0 }) =>
      [
        `${counted(elementsStable, 'element')} stable, ${elementsNeverRead} never read`,
        ...(elementsStale > 0 ? [`${elementsStale} stale for up to ${staleMsMax} ms`] : []),
      ].join(', '),
    violated: {
      'lost-element': (count, { elementsStable = 0 }) =>
        `${share(count, count + elementsStable, 'element')} known to be in the set are lost`,
      'stale-read': (count, { elementsStable = 0 }) =>
        `${share(count, elementsStable, 'element')} were missing from a later read`,
    },
  };
}

function judge(operations: readonly Operation[], meter: Meter, violatesFromMs: number): Judgement {
  const elements = elementsOf(operations);
  const reads = readsOf(operations);
  const fates = fatesOf(elements, reads, meter);
  const of = (kind: Fate['kind']) => fates.filter((fate) => fate.kind === kind);
  const stale = of('stable').filter(({ late }) => late !== undefined);
  const rivals = survivingRivals(fates);
  const staleFindings = stale.filter(({ staleMs }) => staleMs >= violatesFromMs).map(staleFinding);
  return {
    findings: [
      ...of('lost').map((fate) => lostFinding(fate, rivals.get(fate))),
      ...staleFindings,
      ...strangersIn(reads, elements),
    ],
    figures: {
      elementsAttempted: elements.size,
      elementsStable: of('stable').length,
      elementsLost: of('lost').length,
      elementsNeverRead: of('never-read').length,
      elementsStale: stale.length,
      staleMsMax: Math.max(0, ...stale.map(({ staleMs }) => staleMs)),
    },
    ...vacuityOf(fates, reads.length),
  };
}

function vacuityOf(fates: readonly Fate[], reads: number): Pick<Judgement, 'vacuous'> {
  if (fates.length === 0) return { vacuous: 'nothing was added' };
  if (reads === 0) return { vacuous: 'no read was answered' };
  return fates.every(({ kind }) => kind === 'never-read')
    ? { vacuous: 'no read came after an addition that was acknowledged' }
    : {};
}

/** For a lost add, a neighbouring one that overlapped it and stayed: the mark of a lost update. */
function survivingRivals(fates: readonly Fate[]): Map<Fate, Fate | undefined> {
  const rivals = new Map<Fate, Fate | undefined>();
  for (const [at, fate] of fates.entries()) {
    if (fate.kind !== 'lost') continue;
    const { invokeIndex, completeIndex } = fate.known!;
    const overlaps = ({ kind, known }: Fate) =>
      kind === 'stable' &&
      known?.f === 'add' &&
      known.invokeIndex < completeIndex! &&
      known.completeIndex! > invokeIndex;
    rivals.set(fate, fates.slice(Math.max(0, at - neighbours), at + neighbours).find(overlaps));
  }
  return rivals;
}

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
      [firstMissed!, known!, ...(lastSeen === undefined || lastSeen === known ? [] : [lastSeen])],
    ),
    lastSeen === undefined
      ? `No read ever had it${rival ? `; the concurrent add of ${describeAtom(rival.element)} by client ${rival.known!.process} survived` : ''}.`
      : `It was last in a read of ${whoAndWhen(lastSeen)}, and gone for ${whoAndWhen(firstMissed!)}.`,
  );

const staleFinding = ({ element, known, late, staleMs }: Fate): Finding =>
  violation(
    'stale-read',
    `element ${describeAtom(element)}, ${provedBy(known!)}, is not in a read of client ${late!.process} ${grouped(staleMs)} ms later`,
    [late!, known!],
  );
