/**
 * Kinds of operation. A system can serve one kind and not another, most often reads and not writes,
 * so availability is judged for each kind.
 */
import type { Entry } from '../../src/core/history/entry.ts';

/** An operation's kind is its function, except that read-only transactions are a separate kind. */
export const operationKindOf = ({ f, value }: Pick<Entry, 'f' | 'value'>): string =>
  f === 'txn' && Array.isArray(value) && value.every(isReadStep) ? readOnlyTransaction : f;

/** Whether the kind is known to change nothing. Any other kind counts as a write. */
export const isRead = (kind: string): boolean =>
  kind === readOnlyTransaction || readNames.test(kind);

const readOnlyTransaction = 'read-only txn';

const readNames = /^(?:read|get|list|scan|select|poll|watch|suspects)(?:$|[-_A-Z])/;

const isReadStep = (step: unknown): boolean => Array.isArray(step) && step[0] === 'r';
