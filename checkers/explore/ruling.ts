/** What the rules of the oracle get, and what they return. */
import type { Baseline, Outcome } from './baseline.ts';
import type { Fact } from './facts.ts';

export interface Evidence {
  readonly baseline: Baseline;
  readonly run: Outcome;
  readonly again: Outcome | undefined;
  /** The references that fit the replies. */
  readonly allowed: readonly Outcome[];
  /** How the run differs from the nearest of them. */
  readonly changed: readonly Fact[];
  /** By actor: accepted, with a status that it also gets undisturbed. */
  readonly succeeded: readonly boolean[];
  /** No background work can still supply a missing effect. */
  readonly isFinal: boolean;
  /** `when buy races restock`, `after a lost reply to COMMIT`. */
  readonly when: string;
}

export interface Ruling {
  readonly grade: 'violation' | 'warning' | 'note';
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

/** A form redirects after an error too, so that status promises nothing. */
export const hasRedirect = ({ replies }: Outcome): boolean =>
  replies.some((reply) => reply?.status.startsWith('3'));
