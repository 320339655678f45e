/** Holds back what is known about a SQL write until its transaction has ended. */
import { accessOf, sqlWordsOf } from '../../../wire/access.ts';
import type { Exchange } from '../../../core/model/exchange.ts';

/** Called unless the write is rolled back. `isCertain` is false if it may have been. */
export type OnCommit = (isCertain: boolean) => void;

interface Session {
  isOpen: boolean;
  /** Whether its transactions start without `BEGIN`, as those of JDBC do on MySQL. */
  isImplicit: boolean;
  /** Whether an error or a savepoint may have undone some of the pending writes. */
  mayBeUndone: boolean;
  readonly pending: OnCommit[];
}

export class Commits {
  readonly #sessions = new Map<number, Session>();

  /** Takes every statement in order. `onCommit` is for one that has written something. */
  note(exchange: Exchange, onCommit: readonly OnCommit[]): void {
    const { protocol, text, connection, isError, result } = exchange;
    const { kind, transaction } = accessOf(protocol, text);
    const words = sqlWordsOf(exchange);
    const session = this.#sessionOf(connection);
    session.pending.push(...onCommit);
    const isPartialRollback = words.startsWith('ROLLBACK') && words.has('TO');
    session.mayBeUndone ||= isError === true || isPartialRollback;
    if (transaction !== undefined && words.has('AUTOCOMMIT'))
      session.isImplicit = transaction === 'open';
    else if (kind === 'commit' && !session.isOpen) session.isImplicit = true;
    if (transaction !== undefined) session.isOpen = transaction === 'open';
    const isEnd = kind === 'commit' || kind === 'rollback' || transaction === 'closed';
    if (!isEnd && (session.isOpen || session.isImplicit)) return;
    const pending = session.pending.splice(0);
    const isCertain = result !== undefined && !session.mayBeUndone;
    session.mayBeUndone = false;
    if (kind === 'rollback' || result === 'ROLLBACK') return;
    for (const call of pending) call(isCertain);
  }

  #sessionOf(connection: number): Session {
    if (!this.#sessions.has(connection))
      this.#sessions.set(connection, {
        isOpen: false,
        isImplicit: false,
        mayBeUndone: false,
        pending: [],
      });
    return this.#sessions.get(connection)!;
  }
}
