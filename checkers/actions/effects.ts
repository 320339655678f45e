/** Compares the ids of the actions that took effect with the outcomes that clients saw. */
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import { fullyWritten } from './read-backs.ts';

export interface ActionEffects {
  /** Actions that took effect more than once, with their counts. */
  readonly repeated: readonly (PerformedAction & { readonly count: number })[];
  /** Actions that failed but took effect. */
  readonly refused: readonly PerformedAction[];
  /** Actions that were acknowledged but did not take effect. */
  readonly missing: readonly PerformedAction[];
  /** Ids that no action had. */
  readonly foreign: readonly number[];
  readonly acknowledged: number;
  /** Actions of unknown outcome, and how many of them took effect. */
  readonly unknown: number;
  readonly unknownFound: number;
}

/**
 * Compares the attempts of `action` with `ids`, the ids that took effect. Ids of actions with
 * another name are ignored, because several actions may write to one table.
 *
 * With `coversReadBacks`, an attempt of unknown outcome must also be in `ids` if all its writes
 * were acknowledged and only reading them back failed.
 */
export function compareEffects(
  action: string,
  ids: readonly number[],
  operations: readonly PerformedAction[],
  coversReadBacks = false,
): ActionEffects {
  const counts = new Map<number, number>();
  for (const id of ids) counts.set(id, (counts.get(id) ?? 0) + 1);
  const attempts = operations.filter((each) => each.action === action);
  const issuedIds = new Set(operations.map(({ id }) => id));
  const withOutcome = (outcome: PerformedAction['outcome']) =>
    attempts.filter((each) => each.outcome === outcome);
  const tookEffect = ({ id }: PerformedAction): boolean => counts.has(id);
  return {
    repeated: attempts
      .filter(({ id }) => (counts.get(id) ?? 0) > 1)
      .map((each) => Object.assign({ count: counts.get(each.id)! }, each)),
    refused: withOutcome('fail').filter(tookEffect),
    missing: [...withOutcome('ok'), ...(coversReadBacks ? fullyWritten(attempts) : [])].filter(
      (each) => !tookEffect(each),
    ),
    foreign: [...counts.keys()].filter((id) => !issuedIds.has(id)),
    acknowledged: withOutcome('ok').length,
    unknown: withOutcome('info').length,
    unknownFound: withOutcome('info').filter(tookEffect).length,
  };
}
