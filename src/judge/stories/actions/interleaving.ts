/** The statements behind a finding, with a column for each action that took part. */
import { durationText } from '../../../core/text/duration.ts';
import { present } from '../../../core/data/present.ts';
import type { SequenceStep } from '../../../core/findings/sequence.ts';
import type {
  Interleaving,
  InterleavingRow,
  Statement,
} from '../../../core/findings/statements.ts';
import { haveRaced } from './race.ts';

const [columnsMax, rowsMax] = [3, 60];

interface Column {
  readonly name: string;
  readonly statements: readonly Statement[];
}

/**
 * Undefined if the actions have no statements. `neighbours` get the columns that are left, `nameOf`
 * names the action that held a lock, and the faults among `steps` go across the columns.
 */
export function interleavingOf(
  actions: readonly number[],
  neighbours: readonly number[],
  all: readonly Statement[],
  steps: readonly SequenceStep[],
  nameOf: (id: number) => string,
): Interleaving | undefined {
  const ofAction = (id: number): Column => ({
    name: nameOf(id),
    statements: all.filter(({ action }) => action === id),
  });
  const own = actions.map(ofAction);
  const workers = actions.flatMap((id) => ofWorkers(id, all));
  if ([...own, ...workers].every(({ statements }) => statements.length === 0)) return undefined;
  const holders = own
    .flatMap(({ statements }) => statements)
    .flatMap((waiter) => holderOf(waiter, all) ?? [])
    .map(({ action, connection, from }) =>
      action === undefined
        ? { name: from, statements: all.filter((each) => each.connection === connection) }
        : ofAction(action),
    );
  const racers = neighbours.filter((id) => actions.some((one) => haveRaced(one, id, all)));
  const others = (racers.length > 0 ? racers : neighbours).map(ofAction);
  const candidates = [...own, ...workers, ...holders, ...others];
  const columns = [...new Map(candidates.map((column) => [column.name, column])).values()]
    .filter(({ statements }) => statements.length > 0)
    .slice(0, columnsMax);
  const holderName = (waiter: Statement): string => {
    const { action, from = 'another client' } = holderOf(waiter, all) ?? {};
    const name = action === undefined ? from : nameOf(action);
    return `${name} (connection ${waiter.waitedFor!.connection})`;
  };
  const columnOf = new Map(
    columns.flatMap((c, i) => c.statements.map((each) => [each, i] as const)),
  );
  const rows = [
    ...all.flatMap((each) =>
      columnOf.has(each) ? rowsOf(each, columnOf.get(each)!, holderName) : [],
    ),
    ...steps.filter(({ kind }) => kind === 'fault').map(({ timeNs, text }) => ({ timeNs, text })),
  ];
  return { columns: columns.map(({ name }) => name), rows: limited(inOrder(rows)) };
}

const ofWorkers = (id: number, all: readonly Statement[]): Column[] =>
  Array.from(
    Map.groupBy(
      all.filter(({ mentions }) => mentions === id),
      ({ from }) => from,
    ),
    ([from, statements]) => ({ name: `${from}, with the value ${id}`, statements }),
  );

const holderOf = ({ waitedFor, endedNs = 0 }: Statement, all: readonly Statement[]) =>
  all.findLast((each) => each.connection === waitedFor?.connection && each.arrivedNs <= endedNs);

/** A statement that has waited gets a second row, without a connection, for its result. */
function rowsOf(
  statement: Statement,
  column: number,
  holderName: (waiter: Statement) => string,
): InterleavingRow[] {
  const { from, to, text, place, arrivedNs, heldNs, endedNs = arrivedNs, waitedFor } = statement;
  const parameters = statement.parameters.map((value, i) => `$${i + 1} = ${value}`).join(', ');
  const notes = [
    heldNs && `held back for ${durationText(heldNs)} by the simulator`,
    endedNs > arrivedNs && (waitedFor ? `waits for ${holderName(statement)}` : 'waits'),
  ].filter(Boolean);
  const first = {
    timeNs: arrivedNs,
    column,
    text,
    connection: `${from} → ${to}, connection ${statement.connection}`,
    ...present({ parameters: parameters || undefined, place, note: notes.join('; ') || undefined }),
  };
  if (endedNs === arrivedNs) return [{ ...first, ...outcomeOf(statement) }];
  const until =
    waitedFor === undefined || waitedFor.until === 'deadlock'
      ? ''
      : `, at the other's ${waitedFor.until}`;
  const note = `resumes after ${durationText(endedNs - arrivedNs)}${until}`;
  const again = { timeNs: endedNs, column, text: `${/\S*/.exec(text)![0]} …`, note };
  return [first, { ...again, ...outcomeOf(statement) }];
}

function outcomeOf({ from, text, result, isError, isReplyLost }: Statement) {
  const troubles = [
    result === undefined && 'no reply',
    isError && `error ${result}`,
    isReplyLost && `${from} never got this reply`,
  ].filter(Boolean);
  // PostgreSQL answers BEGIN with BEGIN.
  const isEcho =
    result !== undefined && text.toUpperCase().startsWith(result) && !/\d/.test(result);
  return present({
    result: isError ? undefined : isEcho ? 'OK' : result,
    trouble: troubles.join('; ') || undefined,
  });
}

/** In one instant, a waiter goes on after the statement or the error that has released its lock. */
function inOrder(rows: readonly InterleavingRow[]): InterleavingRow[] {
  const rank = ({ connection, trouble }: InterleavingRow): number =>
    connection === undefined ? (trouble ? 1 : 2) : 0;
  return rows.toSorted((a, b) => a.timeNs - b.timeNs || rank(a) - rank(b));
}

function limited(rows: readonly InterleavingRow[]): readonly InterleavingRow[] {
  if (rows.length <= rowsMax) return rows;
  const half = rowsMax / 2;
  const gap = { timeNs: rows[half]!.timeNs, text: `${rows.length - rowsMax} more statements` };
  return [...rows.slice(0, half), gap, ...rows.slice(-half)];
}
