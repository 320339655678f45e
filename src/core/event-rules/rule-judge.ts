/** The interface of the judges of rules. Checkers and the running sweep use the same ones. */
import type { NodeId } from '../model/ids.ts';
import type { Caveat, InvariantResult } from '../seams/invariant.ts';
import type { ObservedJudge } from '../seams/observed-invariant.ts';
import type { RuleEvent } from './rule-event.ts';

export interface RuleJudge extends Pick<ObservedJudge, 'onOverdue'> {
  onEvent(event: RuleEvent): InvariantResult | undefined;
  caveat(): Caveat | undefined;
  /** Whether something that began before `sinceNs` still has to happen at `nowNs`. */
  isPending?(sinceNs: number, nowNs: number): boolean;
  /** The nodes that hold a lock, or that have begun something and not ended it. */
  busyNodes?(): readonly NodeId[];
}
