/** Parses the responses of a store with revisions, other than those of its watches. */
import type { Operation } from '../../src/core/history/operation.ts';
import { unexpectedValueError } from '../claims/values.ts';

export interface RevisionRead {
  readonly value: number | null;
  readonly revision: number;
}

export interface WatchProgress {
  /** The revision up to which the watch claims to be complete; null without a notification. */
  readonly progress: number | null;
  /** The revisions of the events that came before the notification. */
  readonly delivered: readonly number[];
}

export function isRevisionRead(response: unknown): response is RevisionRead {
  const { value, revision } = (response ?? {}) as Partial<RevisionRead>;
  return value !== undefined && Number.isSafeInteger(revision);
}

export function isProgress(response: unknown): response is WatchProgress {
  const { progress, delivered } = (response ?? {}) as Partial<WatchProgress>;
  return (
    (progress === null || Number.isSafeInteger(progress)) &&
    Array.isArray(delivered) &&
    delivered.every(Number.isSafeInteger)
  );
}

/** Throws a `data` error for a response of another form. */
export function revisionReadOf(operation: Operation): RevisionRead {
  const { output } = operation;
  if (isRevisionRead(output)) return output;
  throw unexpectedValueError(operation, output, '{value, revision}', operation.completeIndex);
}

/** Throws a `data` error for a request or a response of another form. */
export function progressOf(operation: Operation): WatchProgress & { readonly from: number } {
  const { input, output, completeIndex } = operation;
  const { from } = (input ?? {}) as { readonly from?: number };
  if (from === undefined || !Number.isSafeInteger(from))
    throw unexpectedValueError(operation, input, '{from}');
  if (isProgress(output)) return { ...output, from };
  throw unexpectedValueError(operation, output, '{progress, delivered}', completeIndex);
}

export const acknowledged = (operations: readonly Operation[], name: string): Operation[] =>
  operations.filter(({ f, outcome }) => f === name && outcome === 'ok');
