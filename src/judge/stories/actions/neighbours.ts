/** The actions that may have interfered with those of a finding. */
import type { PerformedAction } from '../../../core/history/performed-actions.ts';
import type { Finding } from '../../../core/findings/verdict.ts';
import type { Action } from './action.ts';

/**
 * For a wrong state or result that names one action: a few others on its key, those that ran at
 * the same time first, and then the last ones before it. Only those that ran at the same time can
 * have overwritten an action that is lost. Returns their ids.
 */
export function neighboursOf(
  { type }: Finding,
  actions: readonly Action[],
  performed: readonly PerformedAction[],
): number[] {
  const [action] = actions;
  const isLost = type === 'acknowledged-but-lost';
  const isWrong = type === 'assertion-failed' || type === 'invariant-broken';
  if (actions.length !== 1 || !(isLost || isWrong)) return [];
  const { id, key, fromNs, toNs } = action!;
  const before = performed
    .filter((each) => each.key === key && each.id !== id && each.callNs <= toNs)
    .filter((each) => isWrong || each.returnNs >= fromNs);
  // A read explains nothing, and it is usually of the same kind as the action that failed.
  const isOtherKind = (each: PerformedAction): boolean => each.action !== action!.invoke.f;
  const weight = (each: PerformedAction): number =>
    2 * Number(isOtherKind(each)) + Number(each.returnNs >= fromNs);
  return before
    .slice(-20)
    .toReversed()
    .toSorted((a, b) => weight(b) - weight(a))
    .slice(0, 8)
    .map((each) => each.id);
}
