/**
 * Two-Phase Commit, the coordinator's side: a transaction on several nodes happens on all of them
 * or on none. First every participant promises that it can commit; then the coordinator alone
 * decides.
 *
 * The decision to commit is on disk before it is sent. Without that:
 *   all have voted, the coordinator sends the commit to n1, crashes and restarts;
 *   n2 asks for the outcome; the coordinator has no record of the transaction, and replies: abort.
 * A missing record always means that the transaction was aborted. So aborts need no record, and a
 * decision to commit is kept until all participants have applied it.
 *
 * Participants are asked one after the other, in the order of their names, each when the one before
 * has locked its keys. If all were asked at once, two transactions could each have locked a node
 * that the other one waits for. Source: Gray 1978, "Notes on Data Base Operating Systems"; Mohan,
 * Lindsay, Obermarck 1986, on presumed abort.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Cancel } from '../../../src/core/time.ts';
import type { Env } from '../../sdk/env.ts';
import type { TransactionTable } from './transaction-table.ts';
import type {
  Decision,
  ToCoordinator,
  ToParticipant,
  TransactionId,
  TransactionRecord,
} from './transaction.ts';

export interface Coordinator<Work, Result> {
  /** Runs one transaction; `done` is called once, unless the node exits first. */
  run(work: ReadonlyMap<NodeId, Work>, done: (outcome: CommitOutcome<Result>) => void): void;
  receive(participant: NodeId, message: ToCoordinator<Result>): void;
  /** The number of transactions that some participant has not finished. */
  readonly size: number;
}

export type CommitOutcome<Result> =
  | {
      readonly kind: 'committed';
      readonly at: number;
      readonly results: ReadonlyMap<NodeId, Result>;
    }
  /**
   * Nothing has been changed, and nothing will be; `refused` if a participant does not own the
   * keys.
   */
  | { readonly kind: 'aborted' | 'refused' };

export interface CoordinatorOptions<Work, Result> {
  /** Returns an id that no transaction of this or another node has had. */
  readonly nextId: () => TransactionId;
  readonly table: Pick<TransactionTable<Result, unknown>, 'decided'>;
  /** Writes a record; `done` is called when it is on disk and in the table. */
  readonly write: (record: TransactionRecord<never, never>, done: () => void) => void;
  /** A time later than all that the node has given or received. */
  readonly tick: () => number;
  /** False if nothing was sent. */
  readonly send: (to: NodeId, message: ToParticipant<Work>) => boolean;
  /** A transaction is aborted if not all participants have voted after this time. */
  readonly prepareMsMax: number;
  /** How long a decision waits for its reply before it is sent again. */
  readonly retryMs: number;
}

export type MakeCoordinator = typeof coordinator;

interface Running<Work, Result> {
  readonly work: ReadonlyMap<NodeId, Work>;
  /** Participants that have not been asked to prepare. */
  readonly unasked: NodeId[];
  readonly results: Map<NodeId, Result>;
  readonly cancelTimeout: Cancel;
  readonly done: (outcome: CommitOutcome<Result>) => void;
}

export function coordinator<Work, Result>(
  env: Pick<Env, 'after'>,
  options: CoordinatorOptions<Work, Result>,
): Coordinator<Work, Result> {
  const { nextId, table, write, tick, send, prepareMsMax, retryMs } = options;
  /** Transactions without a durable decision. */
  const running = new Map<TransactionId, Running<Work, Result>>();
  /** The participants that have not applied the decision yet. */
  const pending = new Map<TransactionId, Set<NodeId>>();

  const askNext = (transaction: TransactionId, state: Running<Work, Result>): void => {
    const next = state.unasked.shift();
    if (next === undefined) return commit(transaction, state);
    const work = state.work.get(next)!;
    if (!send(next, { kind: 'prepare', transaction, work })) abort(transaction, state);
  };
  const abort = (
    transaction: TransactionId,
    state: Running<Work, Result>,
    kind: 'aborted' | 'refused' = 'aborted',
  ): void => {
    state.cancelTimeout();
    running.delete(transaction);
    for (const to of state.work.keys()) send(to, { kind: 'abort', transaction });
    state.done({ kind });
  };
  const commit = (transaction: TransactionId, state: Running<Work, Result>): void => {
    state.cancelTimeout();
    const decision = { transaction, at: tick(), participants: [...state.work.keys()] };
    write({ kind: 'decided', ...decision }, () => {
      running.delete(transaction);
      sendDecision(decision);
      state.done({ kind: 'committed', at: decision.at, results: state.results });
    });
  };
  const sendDecision = ({ transaction, at, participants }: Decision): void => {
    pending.set(transaction, new Set(participants));
    for (const to of participants) send(to, { kind: 'commit', transaction, at });
  };
  const resendDecisions = (): void => {
    for (const [transaction, unfinished] of pending) {
      const { at } = table.decided.get(transaction)!;
      for (const to of unfinished) send(to, { kind: 'commit', transaction, at });
    }
    env.after(retryMs, resendDecisions);
  };
  const receiveVote = (
    from: NodeId,
    vote: ToCoordinator<Result> & { readonly kind: 'prepared' },
  ): void => {
    const { transaction } = vote;
    const state = running.get(transaction);
    if (state === undefined) {
      // A repeated vote for a transaction that is over: reply with its outcome.
      const decision = table.decided.get(transaction);
      if (decision === undefined) send(from, { kind: 'abort', transaction });
      else send(from, { kind: 'commit', transaction, at: decision.at });
    } else if (!state.results.has(from)) {
      state.results.set(from, vote.result);
      askNext(transaction, state);
    }
  };

  // After a restart, the decisions on disk are sent again to all their participants.
  for (const { transaction, participants } of table.decided.values())
    pending.set(transaction, new Set(participants));
  env.after(retryMs, resendDecisions);
  return {
    run(work, done) {
      const transaction = nextId();
      const state: Running<Work, Result> = {
        work,
        unasked: [...work.keys()].toSorted(),
        results: new Map(),
        cancelTimeout: env.after(prepareMsMax, () => abort(transaction, state)),
        done,
      };
      running.set(transaction, state);
      askNext(transaction, state);
    },
    receive(from, message) {
      if (message.kind === 'prepared') return receiveVote(from, message);
      const { transaction } = message;
      const state = running.get(transaction);
      if (message.kind === 'refused') return state && abort(transaction, state, 'refused');
      // A participant has applied the commit. After the last one the decision can be forgotten.
      const unfinished = pending.get(transaction);
      if (unfinished?.delete(from) !== true || unfinished.size > 0) return;
      pending.delete(transaction);
      write({ kind: 'finished', transaction }, () => {});
    },
    get size() {
      return running.size + pending.size;
    },
  };
}
