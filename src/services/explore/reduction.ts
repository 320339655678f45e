/**
 * Keeps one trial of each class of trials that should end alike (partial-order reduction).
 * `--depth all` runs the others too.
 *
 * Two preemptions of a request are equivalent if no statement between them conflicts with the other
 * request (`conflicts.ts`). Failures of the reads in one transaction are equivalent, because each
 * ends that transaction.
 */
import type { Race, Statement } from '../../core/model/explore.ts';
import { isSql } from '../../wire/protocols/registry.ts';
import { sqlWordsOf } from '../../wire/access.ts';
import { Conflicts, isPlainRead } from './conflicts.ts';
import { mayCommit, type PlannedTrial } from './disturbances.ts';
import { type DatabaseSchema, statementAccess } from './footprint.ts';
import { inOrderOfRank, targetIdOf } from './ranking.ts';

/** For each statement in a transaction, that transaction up to and including the statement. */
function transactionsOf(statements: readonly Statement[]): Map<Statement, readonly Statement[]> {
  const open = new Map<number, readonly Statement[]>();
  const soFar = new Map<Statement, readonly Statement[]>();
  for (const statement of statements.filter(({ protocol }) => isSql(protocol))) {
    const { kind, transaction } = statementAccess(statement);
    const isInside = statement.isInTransaction || kind === 'commit';
    const own = isInside ? [...(open.get(statement.connection) ?? []), statement] : [];
    if (isInside) soFar.set(statement, own);
    open.set(statement.connection, transaction === 'closed' || kind === 'commit' ? [] : own);
  }
  return soFar;
}

/**
 * Of the failures of one kind at the reads of one transaction, keeps that of the last read. A
 * savepoint, which lets the transaction survive an error, starts a new class. So does an effect
 * outside the transaction, which its rollback does not undo.
 */
export function reduceFailures(
  failures: readonly PlannedTrial[],
  statements: readonly Statement[],
): PlannedTrial[] {
  const classOf = new Map<string, string>();
  let section = 0;
  for (const statement of statements) {
    const { kind } = statementAccess(statement);
    const startsSection =
      ['begin', 'rollback', 'other'].includes(kind) ||
      mayCommit(statement) ||
      sqlWordsOf(statement).startsWith('SAVEPOINT', 'RELEASE');
    if (startsSection) section += 1;
    else if (statement.isInTransaction && isPlainRead(statement))
      classOf.set(statement.id, `${statement.connection} ${section}`);
  }
  const classes = Map.groupBy(failures, (trial) => {
    const { disturbance } = trial;
    const reads = classOf.get(targetIdOf(disturbance));
    const error = disturbance.kind === 'error' ? disturbance.error : '';
    return reads === undefined ? trial : `${reads} ${disturbance.kind} ${error}`;
  });
  return Array.from(classes.values(), (members) => members.at(-1)!);
}

/**
 * Reduces the races with one preemption of the request that sends `statements`. A class is
 * represented by its last preemption, which comes just before a conflict, and gets the rank of its
 * best member. The classes before the first conflict and after the last are the serial orders.
 */
export function reduceRaces(
  races: readonly PlannedTrial[],
  statements: readonly Statement[],
  conflicts: Conflicts,
): PlannedTrial[] {
  const isInside = ({ disturbance }: PlannedTrial): boolean =>
    disturbance.kind === 'race' && disturbance.isInside === true;
  const byTarget = new Map(
    races.filter((each) => !isInside(each)).map((each) => [targetIdOf(each.disturbance), each]),
  );
  const transactions = transactionsOf(statements);
  const lastEffect = statements.findLastIndex(
    (each) => mayCommit(each) && (transactions.get(each) ?? [each]).some(mayWrite),
  );
  const kept: PlannedTrial[] = [];
  let members: PlannedTrial[] = [];
  let hasConflicted = false;
  let hasPreemptedResponse = false;
  for (const [index, statement] of statements.entries()) {
    const race = byTarget.get(statement.id);
    if (race !== undefined) members.push(race);
    hasConflicted ||= statement.followsHiddenRead === true;
    if (!isConflict(statement, transactions.get(statement), conflicts)) continue;
    // After the last effect, reads only build the response, whose body is not compared. One
    // preemption lets them all see the other request's change. A row that vanishes may fail any.
    const isOfResponse = lastEffect !== -1 && index > lastEffect && isPlainRead(statement);
    const isCovered = isOfResponse && hasPreemptedResponse && !conflicts.mayLoseRows(statement);
    const last = members.at(-1);
    if (last !== undefined && hasConflicted && !isCovered) {
      kept.push({ ...inOrderOfRank(members)[0]!, disturbance: last.disturbance });
      hasPreemptedResponse ||= isOfResponse;
    }
    members = [];
    hasConflicted = true;
  }
  return [...kept, ...races.filter(isInside)];
}

const usesData = (statement: Statement): boolean =>
  !['session', 'begin', 'commit', 'rollback'].includes(statementAccess(statement).kind);

const mayWrite = (statement: Statement): boolean => usesData(statement) && !isPlainRead(statement);

/** `transaction` has the statements of its transaction so far, if it is in one. */
function isConflict(
  statement: Statement,
  transaction: readonly Statement[] | undefined,
  conflicts: Conflicts,
): boolean {
  const used = transaction?.filter(usesData) ?? [];
  // The first statement of a transaction may take the snapshot that the later ones read.
  if (used[0] === statement) return true;
  const { kind, locks } = statementAccess(statement);
  const isEnd = kind === 'rollback' || mayCommit(statement);
  if (isEnd && used.some((each) => conflicts.affectsCommitOf(each))) return true;
  return usesData(statement) && (locks === true || conflicts.affects(statement));
}

/**
 * The later preemptions that a finished race stands for. If the other request has waited for a lock
 * of the preempted one, it would wait there at each preemption until that lock is released. Only
 * what it has sent before can then conflict. `raced` are the race's statements, and `own` those of
 * the preempted request when it is alone.
 */
export function switchesBehindLock(
  { first, switches: [target] }: Race,
  raced: readonly Statement[],
  own: readonly Statement[],
  schema: DatabaseSchema,
): string[] {
  const resumed = raced.findIndex(({ id }) => id === target);
  const ofOther = raced.slice(0, Math.max(0, resumed)).filter(({ actor }) => actor === 1 - first);
  const waiting = ofOther.at(-1);
  const start = own.findIndex(({ id }) => id === target);
  if (!waiting?.wasBlocked || start === -1) return [];

  const sent = ofOther.slice(0, -1);
  const uncommitted = transactionsOf(ofOther).get(waiting) ?? [];
  const committed = sent.filter((each) => !uncommitted.includes(each));
  const [withSent, withCommitted] = [sent, committed].map(
    (each) => new Conflicts(each, own, schema),
  );
  const covered: string[] = [];
  for (const statement of own.slice(start)) {
    if (statement.id !== target) covered.push(statement.id);
    const conflicts = isPlainRead(statement) ? withCommitted! : withSent!;
    if (mayReleaseLock(statement) || conflicts.affects(statement)) break;
  }
  return covered;
}

function mayReleaseLock(statement: Statement): boolean {
  const { kind, reads, writes, locks, transaction, isOpaque } = statementAccess(statement);
  const isLockFunction = locks === true && reads.length + writes.length === 0;
  const isEnd = transaction === 'closed' || ['commit', 'rollback', 'other'].includes(kind);
  return isEnd || isLockFunction || isOpaque === true;
}
