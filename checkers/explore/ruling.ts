/**
 * The input and the output of the rules that judge a trial of `dsp explore`. A trial runs one or
 * two requests with an injected failure or a race. Its references are undisturbed runs of the same
 * requests, an actor is the index of a request, and a fact is a changed row or cell.
 */
import type { Actor, Disturbance } from '../../src/core/model/explore.ts';
import type { ReferenceBaseline, MaskedObservation } from './baseline.ts';
import type { RowFact } from './facts.ts';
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
  /** A violation fails the run, and a warning is only reported. */
  readonly grade: 'violation' | 'warning';
  /** The kind of bug, such as `lost-update`. */
  readonly type: string;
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

export const ruling = (
  grade: Ruling['grade'],
  type: string,
  title: string,
  summary: string,
): Ruling => ({ grade, type, title, summary });

/** A ruling with one of the grades that the sweep has too. A warning says why it is one. */
export const gradedRuling = (
  { damage, caveat }: Graded,
  type: string,
  title: string,
  summary: string,
): Ruling => ({
  grade: violationIf(caveat === undefined),
  type,
  title,
  summary: caveat === undefined ? summary : `${summary}; ${caveat}`,
  damage,
  dependsOnIntent: true,
});

export const violationIf = (isCertain: boolean): Ruling['grade'] =>
  isCertain ? 'violation' : 'warning';

/**
 * Whether any reply is a redirect. A form redirects after an error too, so such a reply does not
 * prove a success.
 */
export const hasRedirect = ({ replies }: MaskedObservation): boolean =>
  replies.some((reply) => reply?.status.startsWith('3'));

export const describeBothSucceeded = ({ baseline }: TrialEvidence): string =>
  `${baseline.subject.requests.map(({ id }) => id).join(' and ')} both succeeded`;

/** The user's own checks come first, and then whatever damages data. */
const typesByHarm = [
  'broken-check',
  'assertion',
  'broken-afterwards',
  'destroyed-rows',
  'both-accepted',
  'lost-update',
  'lost-write',
  'acknowledged-but-lost',
  'lost-work',
  'stuck-work',
  'undone-call',
  'applied-twice',
  'stale-callback',
  'write-skew',
  'wrong-value',
  'reverted-update',
  'duplicate-rows',
  'leftover-rows',
  'acknowledged-but-partial',
  'duplicate-value',
  'repeated-call',
  'refused-but-applied',
  'partial',
  'unrecorded-call',
  'unfinished-work',
  'job-differs',
  'loser-left-changes',
  'not-serializable',
  // These leave the data intact.
  'stale-read',
  'crash',
  'open-transaction',
  'hang',
  'no-recovery',
  'wrong-read',
  'unsettled',
  'race-error',
  'incidental-change',
];

const gradeOrder: readonly Ruling['grade'][] = ['violation', 'warning'];

/** Sorts rulings, the most harmful first. */
export const byHarm = (a: Ruling, b: Ruling): number =>
  gradeOrder.indexOf(a.grade) - gradeOrder.indexOf(b.grade) ||
  typesByHarm.indexOf(a.type) - typesByHarm.indexOf(b.type);
