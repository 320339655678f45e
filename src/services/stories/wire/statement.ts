/**
 * Turns the exchanges (requests with their replies) that dsp logged between nodes into statements,
 * which also record what they access and their transaction.
 */
import { isServiceCall, isSql } from '../../../wire/protocols/registry.ts';
import { type Access, accessOf } from '../../../wire/access.ts';
import { briefOf } from '../../../wire/brief.ts';
import type { Exchange } from '../../../core/model/exchange.ts';
import { changedNoRow } from '../../../wire/results.ts';

export interface LoggedStatement extends Exchange {
  readonly access: Access;
  /** The statements of its transaction in order, or only itself if it is outside of one. */
  readonly transaction: readonly LoggedStatement[];
  /** The id of the action that caused the statement. */
  action?: number;
  /** Set if `action` was guessed from the statement's values, node and time. */
  isGuess?: true;
}

/** Leaves out logins and other session commands, unless they are inside a transaction. */
export function statementsOf(exchanges: readonly Exchange[]): LoggedStatement[] {
  const openByConnection = new Map<number, LoggedStatement[]>();
  return exchanges.flatMap((exchange) => {
    const { text, connection, protocol } = exchange;
    const access = accessOf(protocol, text);
    const transaction = openByConnection.get(connection) ?? [];
    // Within a transaction, a `SET` may choose the isolation level.
    if (access.kind === 'session' && transaction.length === 0) return [];
    if (access.transaction === 'open') openByConnection.set(connection, transaction);
    if (access.transaction === 'closed') openByConnection.delete(connection);
    const statement = { ...exchange, access, transaction };
    transaction.push(statement);
    return statement;
  });
}

/** When the sender sent the request, before dsp held it. */
export const sentNs = ({ arrivedNs, heldNs = 0 }: Exchange): number => arrivedNs - heldNs;

export const endNs = ({ arrivedNs, endedNs = arrivedNs }: Exchange): number => endedNs;

export const brief = ({ protocol, text }: Exchange): string =>
  protocol === undefined ? text : briefOf(protocol, text);

/**
 * Whether the statement is a write that may have changed something and was not rolled back. If dsp
 * replaced the real reply with an error (`replacedStatus`), the write counts despite that error.
 * So does a write whose transaction never ended: see `wasAbandoned`.
 */
export const tookEffect = ({
  access,
  isError,
  replacedStatus,
  result = '',
  transaction,
}: LoggedStatement): boolean =>
  access.kind === 'write' &&
  (replacedStatus !== undefined ||
    (!isError &&
      !changedNoRow(result) &&
      result !== 'nil' &&
      transaction.at(-1)!.access.kind !== 'rollback' &&
      !transaction.at(-1)!.isError));

/**
 * Whether the statement's SQL transaction has neither a commit nor a rollback in the log. The
 * database rolls such a transaction back when its connection ends.
 */
export function wasAbandoned({ protocol, transaction }: LoggedStatement): boolean {
  const last = transaction.at(-1)!.access;
  const hasEnded = last.transaction === 'closed' || last.kind === 'commit';
  return isSql(protocol) && transaction[0]!.access.transaction === 'open' && !hasEnded;
}

/** Whether the statement's sender had to deal with a fault. */
export const wasHitByFault = (statement: LoggedStatement): boolean =>
  isInDoubt(statement) || statement.injectedBy !== undefined;

/** Whether the sender cannot know if the statement took effect. */
const isInDoubt = ({ access, protocol, result, isReplyLost }: LoggedStatement): boolean =>
  ['write', 'commit', 'other'].includes(access.kind) &&
  (isReplyLost === true ||
    result === undefined ||
    (isServiceCall(protocol) && result.startsWith('5')));
