/** Finds the two actions of a write that replaced another holder's under a lease. */
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import type { Overwrite } from '../../src/core/model/effects.ts';
import type { Flaw } from './flaw.ts';

export function overwriteFlaw(
  { lease, column, writes, atNs }: Overwrite,
  actions: readonly PerformedAction[],
): Flaw | undefined {
  const earlier = actions.filter(({ callNs }) => callNs <= atNs);
  const [lost, late] = writes.map(({ numbers }) =>
    earlier.findLast(({ id }) => numbers.includes(id)),
  );
  // A write without an action's id is counted for the step in which it happened.
  const action = late ?? earlier.at(-1);
  if (action === undefined) return undefined;
  return {
    type: 'overwritten-under-lease',
    actions: lost && lost !== action ? [action, lost] : [action],
    text: `${late ? 'overwrote' : 'ran while a write replaced'} another holder's change to ${column} under the lease ${lease}`,
    subject: column,
    caveat: undefined,
    mayHeal: false,
  };
}
