/**
 * Adds a hint to a linearizability violation that involves a read of nil. Knossos (Jepsen's
 * checker) lets such a read match any value, so a history that passed there may fail here.
 */
import type { LinearizabilityCounterexample } from '../core/findings/counterexample.ts';
import type { Finding } from '../core/findings/verdict.ts';

export function withNilHint<Row extends { readonly findings: readonly Finding[] }>(row: Row): Row {
  return row.findings.some(needsReadOfNil) ? { ...row, findings: [...row.findings, hint] } : row;
}

/** Whether the counterexample is about a register, and has a read that returned null. */
function needsReadOfNil({ type, details }: Finding): boolean {
  if (type !== 'not-linearizable' || details === undefined) return false;
  const { model, operations } = details as LinearizabilityCounterexample;
  return (
    model.endsWith('register') &&
    // Matches `read → null`, and `r KEY null` inside a transaction.
    operations.some(({ description }) => /(?:→|\br \S+) null(?:,|$)/.test(description))
  );
}

const hint: Finding = {
  type: 'read-of-nil',
  kind: 'note',
  summary:
    'if a read of nil may match any value, as in Knossos, check with --option nilMatchesAny=true',
  entries: [],
};
