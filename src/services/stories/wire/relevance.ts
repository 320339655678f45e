/**
 * Ranks the statements in a finding's picture, a table with one column for each action, so that the
 * best ten of several hundred show the bug. A miss is a read that did not see another action's
 * write (`conflicts.ts`), and the subject is the data that the finding is about (`subject.ts`).
 *
 * An overlap of 2 means that two statements touch the same row. `matchOf` reaches `keyMatch` if a
 * statement identifies the subject's row. All weights are heuristic.
 */
import { isKeyValue } from '../../../wire/protocols/registry.ts';
import { foldedText } from '../../../wire/folded.ts';
import { type MissedWrite, missesOf, overlapOf } from './conflicts.ts';
import { wasAbandoned, wasHitByFault, type LoggedStatement, tookEffect } from './statement.ts';
import { isOnTables, keyMatch, matchOf, type FindingSubject } from './subject.ts';
import { isColumn, valuesOf } from './values.ts';

export const relevanceRanks = {
  folded: 0,
  context: 1,
  /** Other conflicts, and the start of a transaction that is `central`. */
  related: 2,
  /** The request and the commit around what is `central`. */
  frame: 3,
  /** Writes of the finding's data, and errors. */
  evidence: 4,
  /** The race, the lost reply, or the repetition. */
  central: 5,
};

/** An action with at most this many statements is shown in full. */
const fewMax = 8;

/** Scores how well a miss explains the subject. `all` has the misses of both actions. */
export function weightOf(
  miss: MissedWrite,
  all: readonly MissedWrite[],
  subject: FindingSubject,
): number {
  const { read, write, overlap, isCertain } = miss;
  const { writes, assigns = [] } = write.access;
  // The misses in the opposite direction, on the same table.
  const mutual = all.filter(
    (reverse) =>
      reverse.write.action === read.action && reverse.write.access.writes[0] === writes[0],
  );
  const readsAssigned = valuesOf(read).returned.some(([name]) =>
    assigns.some((column) => isColumn(name, column.toLowerCase())),
  );
  // A lost update is clearest if both actions have read the same value.
  const overwrites = valuesOf(write).sent.some(([name]) =>
    assigns.some((column) => name === column.toLowerCase()),
  );
  return (
    6 * overlap +
    3 * Number(mutual.length > 0) +
    Number(mutual.some((back) => back.read.text === read.text)) +
    2 * Number(isCertain) +
    2 * Number(isOnTables(write, subject)) +
    2 * Math.min(keyMatch, Math.floor(matchOf([read, write], subject))) +
    Number(readsAssigned) +
    3 * Number(overwrites && mutual.some((back) => back.read.result === read.result)) +
    // A check names one table. A join that includes it usually only loads an object.
    1 / read.access.reads.length
  );
}

/** Returns each action's most telling miss. On a tie, the first of its latest transaction wins. */
export function leadingMisses(
  [one = [], other = []]: readonly (readonly LoggedStatement[])[],
  subject: FindingSubject,
): MissedWrite[] {
  const sides = [missesOf(one, other), missesOf(other, one)];
  const all = sides.flat();
  const leading = sides.flatMap((misses, side) => {
    const effectiveWrites = (side === 0 ? one : other).filter(tookEffect);
    // A read cannot have caused the action's write of that table if it came afterwards.
    const precedesOwnWrite = ({ read, write }: MissedWrite): boolean =>
      effectiveWrites.some((each) => each.arrivedNs >= read.arrivedNs && isAlike(each, write));
    return misses
      .map((miss) => ({
        miss,
        weight: weightOf(miss, all, subject) + 2 * Number(precedesOwnWrite(miss)),
      }))
      .toSorted((a, b) => b.weight - a.weight || beganNs(b.miss) - beganNs(a.miss))
      .slice(0, 1)
      .map(({ miss }) => miss);
  });
  const onSameRow = leading.filter(({ overlap }) => overlap === 2);
  const onKey = onSameRow.filter(({ read }) => matchOf([read], subject) >= keyMatch);
  const [best, ...more] = onKey.length > 0 ? onKey : onSameRow;
  if (best === undefined || more.length > 0) return leading;
  // Only one action has a miss on the row. Look for the writer's identical read, and report it as
  // the second miss: both passed the same check, and only one changed the row, as when a limit is
  // reached.
  const twin = (one.includes(best.write) ? one : other).findLast(
    (each) => each.arrivedNs <= best.write.arrivedNs && isSameRead(each, best.read),
  );
  return twin === undefined ? leading : [best, { ...best, read: twin }];
}

const isSameRead = (a: LoggedStatement, b: LoggedStatement): boolean =>
  a.result === b.result && foldedText(a) === foldedText(b);

const beganNs = ({ read }: MissedWrite): number => read.transaction[0]!.arrivedNs;

const isAlike = (a: LoggedStatement, b: LoggedStatement): boolean =>
  String([a.access.writes, a.access.assigns]) === String([b.access.writes, b.access.assigns]);

/** Gives each statement a rank. `central` has the statements that the story names. */
export function rankStatements(
  columns: readonly (readonly LoggedStatement[])[],
  central: readonly LoggedStatement[],
  subject: FindingSubject,
): Map<LoggedStatement, number> {
  const ranked = new Map<LoggedStatement, number>();
  const raise = (statement: LoggedStatement | undefined, rank: number): void => {
    if (statement) ranked.set(statement, Math.max(rank, ranked.get(statement) ?? 0));
  };
  for (const column of columns) {
    const others = columns.flatMap((each) => (each === column ? [] : each.filter(tookEffect)));
    const texts = new Set<string>();
    for (const each of column) {
      const isWrite = each.access.kind === 'write';
      const conflicts = others.some((write) => overlapOf(each, write) === 2);
      const isAbout = subject.tables.length === 0 || isOnTables(each, subject);
      const hasValue = isAbout && matchOf([each], subject) > 0;
      const isNew = !texts.has(each.text);
      texts.add(each.text);
      const isContext =
        column.length <= fewMax ||
        (isWrite && (isNew || !isKeyValue(each.protocol))) ||
        (isNew && (conflicts || hasValue));
      raise(each, isContext ? relevanceRanks.context : relevanceRanks.folded);
      if (isNew && conflicts && column.length <= fewMax) raise(each, relevanceRanks.related);
      if (each.waitedFor || each.isError || each.isReplyLost) raise(each, relevanceRanks.related);
      if (wasHitByFault(each)) raise(each, relevanceRanks.evidence);
    }
    // The two writes that fit the subject best are evidence. If its tables are unknown, `MIN_VALUE`
    // excludes writes that do not match at all.
    const writes = column.filter(
      (each) => tookEffect(each) && (subject.tables.length === 0 || isOnTables(each, subject)),
    );
    const matches = writes.map((each) => Math.min(keyMatch, matchOf([each], subject)));
    const best = Math.max(subject.tables.length > 0 ? 0 : Number.MIN_VALUE, ...matches);
    // Committed writes come first. An abandoned one may still explain why an action was lost.
    const fitting = writes
      .filter((_, index) => matches[index] === best)
      .toSorted((a, b) => Number(wasAbandoned(a)) - Number(wasAbandoned(b)));
    for (const each of fitting.slice(0, 2)) raise(each, relevanceRanks.evidence);
  }
  // Raise each central statement, what led up to it, the write that overwrote it, and the start and
  // end of its transaction.
  for (const each of central) {
    raise(each, relevanceRanks.central);
    for (const earlier of leadingUpTo(each, columns)) raise(earlier, relevanceRanks.evidence);
    const isOverwrite = (other: LoggedStatement): boolean =>
      tookEffect(other) &&
      other.arrivedNs > each.arrivedNs &&
      other.action !== each.action &&
      overlapOf(each, other) === 2;
    if (each.access.assigns) raise(columns.flat().find(isOverwrite), relevanceRanks.evidence);
    const [begin] = each.transaction;
    raise(begin, /isolation/i.test(begin!.text) ? relevanceRanks.frame : relevanceRanks.related);
    raise(
      each.transaction.at(-1),
      each.access.kind === 'read' ? relevanceRanks.related : relevanceRanks.frame,
    );
  }
  return ranked;
}

/** Finds what may have let an action proceed: the same read with another result, or a lock. */
function leadingUpTo(
  read: LoggedStatement,
  columns: readonly (readonly LoggedStatement[])[],
): LoggedStatement[] {
  const column = columns.find((statements) => statements.includes(read));
  if (read.access.kind !== 'read' || column === undefined) return [];
  const before = column.slice(0, column.indexOf(read));
  const first = before.find(
    ({ text, parameters }) => text === read.text && String(parameters) === String(read.parameters),
  );
  const others = columns.filter((statements) => statements !== column).flat();
  const lock = before.findLast((each) =>
    isKeyValue(each.protocol)
      ? others.some((other) => overlapOf(other, each) === 2)
      : each.access.locks && each.access.reads.length === 0,
  );
  return [first?.result === read.result ? [] : (first ?? []), lock ?? []].flat();
}
