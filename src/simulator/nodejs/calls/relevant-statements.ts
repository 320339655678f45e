/** Chooses the statements that explain some actions, among all statements of a run. */
import { clientsHost } from '../../../core/model/ids.ts';
import { present } from '../../../core/data/present.ts';
import type { Statement } from '../../../core/findings/statements.ts';
import type { TracedStatement, Tracer } from './cause.ts';
import type { Owner } from './conversation.ts';

const [transactionMax, mentionsMax] = [20, 4];

/** What clients of Redis send when they connect. */
const handshake = /^(AUTH|HELLO|CLIENT|INFO|PING)\b/;

/** Their own, those of the transactions that they waited for, and workers' that have their ids. */
export function relevantStatements({ statements: all, wanted, calls }: Tracer): Statement[] {
  const byConnection = Map.groupBy(all, ({ connection }) => connection);
  const chosen = new Map<TracedStatement, number | undefined>();
  const chooseTransaction = (statement: TracedStatement | undefined, mentions?: number): void => {
    if (statement === undefined) return;
    for (const each of transactionOf(statement, byConnection.get(statement.connection)!))
      chosen.set(each, chosen.get(each) ?? mentions);
  };
  const owners = ownersOf(all);
  const own = all.filter((each) => wanted.has(owners.get(each)?.action ?? Number.NaN));
  for (const statement of own) chosen.set(statement, undefined);
  for (const { waitedFor, endedNs = 0 } of own)
    chooseTransaction(
      byConnection.get(waitedFor?.connection ?? 0)?.findLast((each) => each.arrivedNs <= endedNs),
    );
  const ofWorkers = all.filter(isOfWorker);
  const firstCalls = new Map([...calls].toReversed().map((call) => [call.action, call.sentNs]));
  for (const id of wanted) {
    const fromNs = firstCalls.get(id) ?? Infinity;
    const found = ofWorkers.filter((each) => each.arrivedNs >= fromNs && hasValue(each, id));
    for (const statement of found.slice(0, mentionsMax)) chooseTransaction(statement, id);
  }
  return all
    .filter((each) => chosen.has(each) && !handshake.test(each.text))
    .map((each) => recordOf(each, owners.get(each), chosen.get(each)));
}

/**
 * A driver may send the commands of several actions in one write. It then settles one promise for
 * each, in their order.
 */
function ownersOf(all: readonly TracedStatement[]): ReadonlyMap<TracedStatement, Owner> {
  const owners = new Map<TracedStatement, Owner>();
  for (const [call, statements] of Map.groupBy(all, (each) => each.call)) {
    if (call?.action === undefined) continue;
    const settled = call.owners?.slice(0, statements.length) ?? [];
    const isShared =
      settled.length === statements.length && new Set(settled.map(({ action }) => action)).size > 1;
    const ofCall = { action: call.action, place: call.place };
    statements.forEach((each, index) => owners.set(each, isShared ? settled[index]! : ofCall));
  }
  return owners;
}

const isOfWorker = ({ call, from }: TracedStatement): boolean =>
  call?.action === undefined && from !== clientsHost && from !== 'controller';

const hasValue = ({ parameters }: TracedStatement, id: number): boolean =>
  parameters.includes(String(id));

const begins = ({ text }: TracedStatement): boolean => /^(BEGIN|START TRANSACTION)\b/i.test(text);
const ends = ({ text }: TracedStatement): boolean => /^(COMMIT|ROLLBACK(?! TO)|END)\b/i.test(text);

/** Only the statement itself if it is not in a transaction. */
function transactionOf(
  statement: TracedStatement,
  ofConnection: readonly TracedStatement[],
): readonly TracedStatement[] {
  const at = ofConnection.indexOf(statement);
  const before = ofConnection.slice(Math.max(0, at - transactionMax), at);
  const start = before.findLastIndex((each) => begins(each) || ends(each));
  if (start === -1 || ends(before[start]!)) return [statement];
  const after = ofConnection.slice(at, at + transactionMax);
  return [...before.slice(start), ...after.slice(0, after.findIndex(ends) + 1 || undefined)];
}

function recordOf(
  { call, ...statement }: TracedStatement,
  owner: Owner | undefined,
  mentions: number | undefined,
): Statement {
  const isLost = statement.result !== undefined && call !== undefined && call.end !== 'replied';
  const known = present({ action: owner?.action, mentions, place: owner?.place });
  return { ...known, ...statement, ...(isLost && { isReplyLost: true }) };
}
