/** The input and the output of the oracle's rules: the evidence of a trial, and a ruling on it. */
import type { ReferenceBaseline, MaskedObservation } from './baseline.ts';
import type { RowFact } from './facts.ts';

export interface TrialEvidence {
  readonly baseline: ReferenceBaseline;
  /** How the trial ended. */
  readonly run: MaskedObservation;
  /** How a retry of the requests ended, without a reset. Present only if the trial differed. */
  readonly retry: MaskedObservation | undefined;
  /** The references that fit the trial's replies, the nearest first. */
  readonly allowed: readonly MaskedObservation[];
  /** The facts in which the trial differs from the nearest of those references. */
  readonly changed: readonly RowFact[];
  /** By actor: whether the request was accepted, with a status that it also gets undisturbed. */
  readonly succeeded: readonly boolean[];
  /** No background work can still supply a missing effect. */
  readonly isFinal: boolean;
  /** Ends a summary: `when buy races restock`, `after a lost reply to COMMIT`. */
  readonly when: string;
}

export interface Ruling {
  readonly grade: 'violation' | 'warning' | 'note';
  /** The kind of bug, such as `lost-update`. */
  readonly type: string;
  /** Part of the fingerprint: names of tables, columns, requests or checks, and no values. */
  readonly title: string;
  readonly summary: string;
}

export const ruling = (
  grade: Ruling['grade'],
  type: string,
  title: string,
  summary: string,
): Ruling => ({ grade, type, title, summary });

export const violationIf = (isCertain: boolean): Ruling['grade'] =>
  isCertain ? 'violation' : 'warning';

/** A form redirects after an error too, so a redirect does not prove a success. */
export const hasRedirect = ({ replies }: MaskedObservation): boolean =>
  replies.some((reply) => reply?.status.startsWith('3'));
