/**
 * The input and the output of the rules that judge a trial of `dsp explore`. A trial runs one or
 * two requests with an injected failure or a race. Its references are undisturbed runs of the same
 * requests, an actor is the index of a request, and a fact is a changed row or cell.
 */
import type { Grade, Harm } from '../../src/core/findings/grades.ts';
import type { Actor, Disturbance } from '../../src/core/model/explore.ts';
import { type MaskedObservation, type ReferenceBaseline, statusesOf } from './baseline.ts';
import type { RowFact } from './facts.ts';
import { type EffectCaveat, gradeWith, inDoubt } from '../intent/caveats.ts';
import type { RequestDamage } from '../intent/damage.ts';
import type { Graded } from '../intent/grades.ts';

export interface TrialEvidence {
  /** The references, prepared for comparison. */
  readonly baseline: ReferenceBaseline;
  readonly disturbance: Disturbance;
  /** How the trial ended. */
  readonly run: MaskedObservation;
  /** How a retry of the requests ended, without a reset. Present only if the trial differed. */
  readonly retry: MaskedObservation | undefined;
  /** The references whose rows the trial may end with, the nearest first. */
  readonly allowed: readonly MaskedObservation[];
  /**
   * The serial orders in which no request is refused, or both orders if each refuses one. Only they
   * show what two successes must leave. An order with a refusal would excuse a missing effect.
   */
  readonly acceptingOrders: readonly MaskedObservation[];
  /** The facts in which the trial differs from the nearest of the `allowed` references. */
  readonly changed: readonly RowFact[];
  /** By actor: whether the request was accepted, with a status that it also gets undisturbed. */
  readonly succeeded: readonly boolean[];
  /** No background work can still supply a missing effect. */
  readonly isFinal: boolean;
  /** Ends a summary: `when buy races restock`, `after a lost reply to COMMIT`. */
  readonly when: string;
}

export interface Ruling {
  /** Follows from the type and the caveat. An undecided ruling makes the run `unknown`. */
  readonly grade: 'violation' | 'undecided' | 'warning';
  /** The kind of bug, such as `lost-update`. */
  readonly type: RulingType;
  readonly caveat?: EffectCaveat | undefined;
  /**
   * What the bug is about. It identifies the bug across runs, so it has names of tables, columns,
   * requests or checks, and no values.
   */
  readonly title: string;
  readonly summary: string;
  /** What is missing, left or repeated, if the rule knows that. */
  readonly damage?: RequestDamage;
  /** The actors to blame, if the evidence clears the other one. */
  readonly guilty?: readonly Actor[];
  /** A declaration of intent could allow it. */
  readonly dependsOnIntent?: true;
}

export function ruling(
  type: RulingType,
  title: string,
  summary: string,
  caveat?: EffectCaveat,
): Ruling {
  const { kind, undecided } = gradeOfRuling({ type, caveat });
  const lesserGrade = undecided ? 'undecided' : 'warning';
  return {
    grade: kind === 'note' ? lesserGrade : 'violation',
    type,
    title,
    summary: caveat === undefined ? summary : `${summary}; ${caveat.reason}`,
    caveat,
  };
}

/** A ruling on evidence that the sweep weighs in the same way. */
export const gradedRuling = (
  { damage, caveat }: Graded,
  type: RulingType,
  title: string,
  summary: string,
): Ruling => ({ ...ruling(type, title, summary, caveat), damage, dependsOnIntent: true });

/** Adds a caveat to a violation. Any other ruling has one already. */
export const withCaveat = (found: Ruling, caveat: EffectCaveat | undefined): Ruling =>
  found.grade === 'violation'
    ? { ...found, ...ruling(found.type, found.title, found.summary, caveat) }
    : found;

export const gradeOfRuling = ({ type, caveat }: Pick<Ruling, 'type' | 'caveat'>): Grade =>
  gradeWith(harmByType[type], caveat);

/**
 * Whether any reply is a redirect. A form redirects after an error too, so such a reply does not
 * prove a success.
 */
export const hasRedirect = ({ replies }: MaskedObservation): boolean =>
  replies.some((reply) => reply?.status.startsWith('3'));

export const redirectCaveat = (run: MaskedObservation): EffectCaveat | undefined =>
  hasRedirect(run) ? inDoubt('the redirect may lead to an error page') : undefined;

export const describeResponse = ({ baseline, run, when }: TrialEvidence): string =>
  `${baseline.subject.requests[0]!.id} got ${statusesOf(run)} ${when}`;

export const describeBothSucceeded = ({ baseline }: TrialEvidence): string =>
  `${baseline.subject.requests.map(({ id }) => id).join(' and ')} both succeeded`;

/** In the order of the report: first the user's own checks, and then whatever damages data. */
const harmByType = {
  'broken-check': 'broken-invariant',
  assertion: 'wrong-result',
  'broken-afterwards': 'wrong-result',
  'destroyed-rows': 'loss',
  'both-accepted': 'duplicate',
  'lost-update': 'loss',
  'lost-write': 'loss',
  'acknowledged-but-lost': 'loss',
  'lost-work': 'loss',
  'stuck-work': 'loss',
  'undone-call': 'loss',
  'applied-twice': 'duplicate',
  'stale-callback': 'wrong-result',
  'write-skew': 'wrong-result',
  'wrong-value': 'wrong-result',
  'reverted-update': 'loss',
  'duplicate-rows': 'duplicate',
  'leftover-rows': 'wrong-result',
  'acknowledged-but-partial': 'loss',
  'duplicate-value': 'duplicate',
  'repeated-call': 'duplicate',
  'refused-but-applied': 'wrong-result',
  partial: 'loss',
  'unrecorded-call': 'loss',
  'unfinished-work': 'none',
  'job-differs': 'none',
  'loser-left-changes': 'wrong-result',
  'not-serializable': 'wrong-result',
  // These leave the data intact.
  'stale-read': 'wrong-result',
  crash: 'crash',
  'open-transaction': 'stall',
  hang: 'stall',
  'no-recovery': 'stall',
  'wrong-read': 'wrong-result',
  unsettled: 'none',
  'race-error': 'none',
  'incidental-change': 'none',
} as const satisfies Record<string, Harm | 'none'>;

export type RulingType = keyof typeof harmByType;

const typeOrder = Object.keys(harmByType);
const gradeOrder: readonly Ruling['grade'][] = ['violation', 'undecided', 'warning'];

/** Sorts rulings, the most harmful first. */
export const byHarm = (a: Ruling, b: Ruling): number =>
  gradeOrder.indexOf(a.grade) - gradeOrder.indexOf(b.grade) ||
  typeOrder.indexOf(a.type) - typeOrder.indexOf(b.type);
