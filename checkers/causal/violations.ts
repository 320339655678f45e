/**
 * Finds violations of the causal order: reads of replaced versions, and causal cycles. A step is
 * one read or write of a register, and a session is the sequence of one process's steps.
 */
import type { Finding } from '../../src/core/findings/verdict.ts';
import { violation } from '../claims/findings.ts';
import type { Meter } from '../meter.ts';
import { describeAtom } from '../linearizability/models/values.ts';
import type { RegisterStep } from '../registers/registers.ts';
import type { CausalOrder } from './causal-order.ts';
import { newestBefore, writesByKey } from './writes.ts';

/** A finding for each step that observed a version although a later one precedes the step. */
export function staleFindings(
  steps: readonly RegisterStep[],
  order: CausalOrder,
  meter: Meter,
): Finding[] {
  const writes = writesByKey(steps, order);
  return steps.flatMap((step) => {
    if (step.observed === undefined) return [];
    // The write that the step observed; undefined if it observed the initial value.
    const source = order.sourceOf(step);
    for (const [session, ofSession] of writes.get(step.key) ?? []) {
      meter.step();
      const newest = newestBefore(step, session, ofSession, order);
      // The read is stale if another write lies causally between its source and itself. Every write
      // comes after the initial value.
      if (newest === undefined || newest === source) continue;
      if (source !== undefined && !order.isBefore(source, newest)) continue;
      return [staleFinding(step, source, newest)];
    }
    return [];
  });
}

function staleFinding(
  step: RegisterStep,
  source: RegisterStep | undefined,
  newest: RegisterStep,
): Finding {
  const where = step.key === undefined ? '' : ` of ${step.key}`;
  const old = source === undefined ? 'the initial value' : describeAtom(step.observed!);
  return violation(
    'causally-stale-read',
    `client ${step.operation.process} read ${old}${where}, though ${describeAtom(newest.written!)}, which replaced it, is among the causes of the read`,
    [step, newest, source].filter((each) => each !== undefined).map(({ operation }) => operation),
  );
}

export const causalCycleFinding = (steps: readonly RegisterStep[]): Finding =>
  violation(
    'causal-cycle',
    `${steps.length} operations form a causal cycle: ${steps.map(({ operation }) => `of client ${operation.process}`).join(', ')}`,
    steps.map(({ operation }) => operation),
  );
