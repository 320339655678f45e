/**
 * Picks the actions to show for a broken invariant. dsp cannot know which ones broke it, but the
 * rows that the assertion rejected usually contain their keys or ids.
 */
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import { parseRequestLine } from '../../src/core/history/request-line.ts';
import { accessOf } from '../../src/wire/access.ts';

const suspectsMax = 4;

/**
 * Returns a few actions that probably produced one of the rejected `rows`. `isRecent` means that
 * the invariant held a moment earlier, so later actions are preferred.
 */
export function suspectActions(
  rows: readonly (readonly unknown[])[],
  operations: readonly PerformedAction[],
  isRecent: boolean,
): readonly PerformedAction[] {
  const writes = operations.filter(mayHaveWritten);
  const byKey = Map.groupBy(writes, ({ key }) => String(key));
  // A small number may be a key or an id. The first column holds keys if it does in every row.
  const isKeyFirst = rows.every(([value]) => byKey.has(String(value)));
  const groups = rows
    .map((row) => suspectsIn(row, { writes, byKey, isKeyFirst, isRecent }))
    .filter((group) => group.length > 0);
  // Queries return rows in any order. Take the earliest group, which the fewest faults precede.
  return groups.toSorted((a, b) => a[0]!.index - b[0]!.index)[0] ?? [];
}

interface Candidates {
  /** The actions that may have changed data, in invocation order. */
  readonly writes: readonly PerformedAction[];
  readonly byKey: ReadonlyMap<string, readonly PerformedAction[]>;
  /** Whether the first column of the rows holds keys rather than action ids. */
  readonly isKeyFirst: boolean;
  readonly isRecent: boolean;
}

/**
 * Prefers concurrent actions whose ids are in the row, then the action whose id is its first
 * column, then concurrent writes to a key in the row.
 */
function suspectsIn(
  row: readonly unknown[],
  { writes, byKey, isKeyFirst, isRecent }: Candidates,
): readonly PerformedAction[] {
  const named = writes.filter(({ id }) => row.includes(id));
  const namedTogether = [...Map.groupBy(named, ({ key }) => key).values()]
    .map((same) => overlapping(same, isRecent))
    .find((group) => group.length > 0);
  if (namedTogether !== undefined) return namedTogether;
  const withId = named.find(({ id }) => id === row[0]);
  if (!isKeyFirst && withId !== undefined) return [withId];
  const onKey = row
    .map((key) => byKey.get(String(key)))
    .find((keyWrites) => keyWrites !== undefined);
  if (onKey === undefined) return named.slice(0, 1);
  const succeeded = onKey.filter(({ outcome }) => outcome === 'ok');
  const races = [succeeded, onKey].map((each) => overlapping(each, isRecent));
  // Without a race, blame the key's last writes, which its state should reflect.
  return races.find((group) => group.length > 0) ?? onKey.slice(-suspectsMax).toReversed();
}

/** Whether the action did not definitely fail, and its recorded requests are not all reads. */
export const mayHaveWritten = ({
  outcome,
  requests,
}: Pick<PerformedAction, 'outcome' | 'requests'>): boolean =>
  outcome !== 'fail' &&
  (requests.length === 0 ||
    requests.some((line) => accessOf('http', parseRequestLine(line).request).kind !== 'read'));

/** Returns the first (or `last`) group of two or more actions that overlap in time. */
function overlapping(actions: readonly PerformedAction[], last: boolean): PerformedAction[] {
  const groups: PerformedAction[][] = [];
  let endNs = -Infinity;
  for (const action of actions) {
    if (action.callNs < endNs) groups.at(-1)!.push(action);
    else groups.push([action]);
    endNs = Math.max(endNs, action.returnNs);
  }
  const races = groups.filter((group) => group.length > 1);
  return (races.at(last ? -1 : 0) ?? []).slice(0, suspectsMax);
}
