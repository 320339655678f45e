/** Helpers that build the findings of claims from the operations that serve as evidence. */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';

/** A violation of safety; `evidence` is ordered by importance. */
export const violation = (
  type: string,
  summary: string,
  evidence: readonly Operation[],
  details?: unknown,
): Finding => ({
  type,
  kind: 'safety',
  summary,
  entries: entriesOf(evidence),
  ...(details === undefined ? {} : { details }),
});

/** Attaches a story: sentences that explain the finding in more detail than its summary. */
export const withStory = (finding: Finding, ...story: readonly string[]): Finding =>
  story.length === 0 ? finding : { ...finding, story };

export const note = (type: string, summary: string, evidence: readonly Operation[]): Finding => ({
  type,
  kind: 'note',
  summary,
  entries: entriesOf(evidence),
});

/** Whether there are writes and all began after the read ended, so none can explain its result. */
export const beganAfter = (writes: readonly Operation[], read: Operation): boolean =>
  writes.length > 0 &&
  writes.every(({ invokeIndex }) => invokeIndex > (read.completeIndex ?? Infinity));

const entriesOf = (evidence: readonly Operation[]): number[] =>
  evidence.slice(0, evidenceMax).map(({ invokeIndex }) => invokeIndex);

const evidenceMax = 20;
