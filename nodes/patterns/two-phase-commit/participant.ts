/**
 * Two-Phase Commit, the participant's side: it locks the keys, computes what the transaction reads
 * and changes, and votes once that is on disk.
 *
 * After its vote it may not decide on its own. Not even a timeout may end the transaction:
 *   n1 and n2 have voted; the coordinator commits, informs n1, and is cut off from n2;
 *   n2 waits, gives up and releases its locks: half of the transaction has happened.
 * So it repeats its vote until the coordinator, which may have restarted, replies with the outcome.
 * Until then the keys stay locked, and other transactions on them wait.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Env } from '../../sdk/env.ts';
import type { Locks } from './locks.ts';
import type { TransactionTable } from './transaction-table.ts';
import type {
  PreparedTransaction,
  ToCoordinator,
  ToParticipant,
  TransactionId,
  TransactionRecord,
} from './transaction.ts';

export interface Participant<Work> {
  receive(coordinator: NodeId, message: ToParticipant<Work>): void;
}

export interface Resource<Work, Result, Change> {
  keysOf(work: Work): readonly string[];
  /** What the work reads, and what it would change; called while its keys are locked. */
  evaluate(work: Work): { readonly result: Result; readonly change: Change };
}

export interface ParticipantOptions<Work, Result, Change> {
  readonly resource: Resource<Work, Result, Change>;
  readonly locks: Locks;
  readonly table: Pick<TransactionTable<Result, Change>, 'prepared'>;
  /** Writes a record; `done` is called when it is on disk and in the table. */
  readonly write: (record: TransactionRecord<Result, Change>, done: () => void) => void;
  readonly send: (to: NodeId, message: ToCoordinator<Result>) => void;
  /** How long to wait before a vote is sent again. */
  readonly retryMs: number;
}

export type MakeParticipant = typeof participant;

export function participant<Work, Result, Change>(
  env: Pick<Env, 'after' | 'trace'>,
  options: ParticipantOptions<Work, Result, Change>,
): Participant<Work> {
  const { resource, locks, table, write, send, retryMs } = options;
  /** The keys of each transaction that has got its locks and has not ended. Only for tracing. */
  const keysInUse = new Map<TransactionId, readonly string[]>();

  const receivePrepare = (transaction: TransactionId, coordinator: NodeId, work: Work): void => {
    const keys = resource.keysOf(work);
    locks.acquire(transaction, keys, () => {
      traceSharedKey(env, keysInUse, transaction, keys);
      const prepared = { transaction, coordinator, keys, ...resource.evaluate(work) };
      write({ kind: 'prepared', ...prepared }, () => vote(prepared));
    });
  };
  const vote = ({ transaction, coordinator, result }: PreparedTransaction<Result, Change>): void =>
    send(coordinator, { kind: 'prepared', transaction, result });
  /**
   * Commits the transaction with the timestamp `committedAt`, or aborts it if that is undefined.
   * Then releases its locks.
   */
  const end = (transaction: TransactionId, committedAt: number | undefined, done: () => void) => {
    const ended = (): void => {
      keysInUse.delete(transaction);
      locks.release(transaction);
      done();
    };
    const isCommit = committedAt !== undefined;
    if (isCommit && !locks.has(transaction)) env.trace('commit-skipped', { transaction });
    // Without locks there is nothing to write: the transaction either still waits for its keys, and
    // so has not voted, or has already ended.
    if (!locks.has(transaction)) return ended();
    write(
      isCommit
        ? { kind: 'committed', transaction, at: committedAt }
        : { kind: 'aborted', transaction },
      () => {
        env.trace('transaction-ended', { transaction, as: isCommit ? 'committed' : 'aborted' });
        ended();
      },
    );
  };
  const voteAgain = (): void => {
    for (const prepared of table.prepared.values()) vote(prepared);
    env.after(retryMs, voteAgain);
  };

  // After a restart, lock the keys of the transactions that this node has voted for.
  for (const { transaction, keys } of table.prepared.values())
    locks.acquire(transaction, keys, () => {});
  env.after(retryMs, voteAgain);
  return {
    receive(coordinator, message) {
      const { transaction } = message;
      if (message.kind === 'prepare') receivePrepare(transaction, coordinator, message.work);
      else if (message.kind === 'abort') end(transaction, undefined, () => {});
      else
        end(transaction, message.at, () => send(coordinator, { kind: 'committed', transaction }));
    },
  };
}

/**
 * Records the transaction's keys in `open`, and traces each one that another transaction holds too.
 * `open` is kept apart from the locks, so that faulty locks cannot hide a shared key.
 */
function traceSharedKey(
  env: Pick<Env, 'trace'>,
  open: Map<TransactionId, readonly string[]>,
  transaction: TransactionId,
  keys: readonly string[],
): void {
  open.set(transaction, keys);
  for (const [other, held] of open) {
    if (other === transaction) continue;
    for (const key of held)
      if (keys.includes(key)) env.trace('key-shared', { key, transaction, other });
  }
}
