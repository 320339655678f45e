/** Indexes writes by register and session, to find the newest write that precedes a step. */
import { firstWhere } from '../../src/core/data/sorted.ts';
import type { ObjectKey, Step } from '../registers/registers.ts';
import type { CausalOrder } from './causal-order.ts';

/**
 * By key, then by session. If any write of a session replaces a version, the session's newest does.
 */
export type Writes = ReadonlyMap<ObjectKey, ReadonlyMap<number, readonly Step[]>>;

export function writesByKey(steps: readonly Step[], order: CausalOrder): Writes {
  const writes = new Map<ObjectKey, Map<number, Step[]>>();
  for (const step of steps) {
    if (step.written === undefined) continue;
    const ofKey = writes.get(step.key) ?? new Map<number, Step[]>();
    writes.set(step.key, ofKey);
    const { session } = order.placeOf(step);
    const ofSession = ofKey.get(session) ?? [];
    ofKey.set(session, ofSession);
    ofSession.push(step);
  }
  return writes;
}

/** The session's last write of the key that precedes the step and differs from it. */
export function newestBefore(
  step: Step,
  session: number,
  writes: readonly Step[],
  order: CausalOrder,
): Step | undefined {
  const seen = order.seenBy(step, session);
  const end = firstWhere(0, writes.length, (i) => order.placeOf(writes[i]!).nth >= seen);
  return writes[end - 1] === step ? writes[end - 2] : writes[end - 1];
}
