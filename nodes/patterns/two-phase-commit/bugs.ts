/** Wrong on purpose: each coordinator or participant breaks one guarantee. */
import { withMembers } from '../../../src/core/data/with-members.ts';
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { participant, type MakeParticipant } from './participant.ts';
import type { Decision, TransactionId } from './transaction.ts';
import { coordinator, type MakeCoordinator } from './two-phase-commit.ts';

export const coordinatorBugs = {
  'decision-not-logged': {
    mistake: 'sends its decision to commit without writing it to disk',
    shows: { under: ['kill', 'power-loss'], as: ['list-append', 'transactions-end-alike'] },
    part(env, options) {
      const decided = new Map<TransactionId, Decision>();
      return coordinator(env, {
        ...options,
        table: { decided },
        write(record, done) {
          if (record.kind === 'decided') decided.set(record.transaction, record);
          else decided.delete(record.transaction);
          done();
        },
      });
    },
  },
  // KAFKA-17754: all transactions of a producer had the same id, so a delayed decision about one
  // ended the next (https://issues.apache.org/jira/browse/KAFKA-17754).
  'late-decision-hits-next': {
    mistake: 'reuses the id of an earlier transaction, whose messages may still arrive',
    shows: {
      under: ['partition', 'slow-link'],
      as: ['list-append', 'transactions-end-alike'],
    },
    part(env, options) {
      /** The ids of finished transactions, which are used again. */
      const free: TransactionId[] = [];
      let newest = '';
      const part = coordinator(env, {
        ...options,
        nextId: () => (newest = free.shift() ?? options.nextId()),
      });
      return withMembers(part, {
        run(work, done) {
          // `run` takes an id, which is then in `newest`. It may finish before `name` is set.
          let name: TransactionId | undefined;
          part.run(work, (outcome) => {
            free.push(name ?? newest);
            done(outcome);
          });
          name = newest;
        },
      });
    },
  },
} satisfies PlantedBugs<MakeCoordinator>;

/** Participants that end a transaction too early, or expose it half finished. */
export const participantBugs = {
  'unilateral-abort-after-prepare': {
    mistake: 'aborts a transaction that it has voted for after half a second without a decision',
    shows: { under: ['partition', 'pause'], as: ['list-append', 'transactions-end-alike'] },
    part(env, options) {
      const part = participant(env, {
        ...options,
        send(to, message) {
          options.send(to, message);
          const { kind, transaction } = message;
          if (kind === 'prepared')
            env.after(500, () => part.receive(to, { kind: 'abort', transaction }));
        },
      });
      return part;
    },
  },
  'early-lock-release': {
    mistake: 'releases its locks when it votes, and not when the transaction is over',
    shows: { under: ['partition', 'kill'], as: ['list-append'] },
    part(env, options) {
      const { locks, table } = options;
      return participant(env, {
        ...options,
        locks: {
          ...locks,
          acquire: (holder, keys, granted) =>
            locks.acquire(holder, keys, () => {
              granted();
              locks.release(holder);
            }),
          has: (holder) => table.prepared.has(holder),
        },
      });
    },
  },
  'forget-prepared': {
    mistake: 'forgets its votes when it restarts',
    shows: { under: ['kill', 'power-loss'], as: ['list-append'] },
    part(env, options) {
      const forgotten = new Set(options.table.prepared.keys());
      return participant(env, {
        ...options,
        table: {
          get prepared() {
            const all = [...options.table.prepared];
            return new Map(all.filter(([transaction]) => !forgotten.has(transaction)));
          },
        },
      });
    },
  },
  // TiDB 2.1.7 automatically retried transactions after a conflict, with writes that they had
  // computed before it (https://jepsen.io/analyses/tidb-2.1.7).
  'auto-retry-replays-writes': {
    mistake: 'computes what a transaction writes before it has the locks, and never again',
    shows: { under: ['partition', 'pause'], as: ['list-append'] },
    part(env, options) {
      const { resource } = options;
      const first = new Map<unknown, ReturnType<typeof resource.evaluate>>();
      return participant(env, {
        ...options,
        resource: {
          keysOf(work) {
            first.set(work, resource.evaluate(work));
            return resource.keysOf(work);
          },
          evaluate(work) {
            const evaluated = first.get(work)!;
            first.delete(work);
            return evaluated;
          },
        },
      });
    },
  },
} satisfies PlantedBugs<MakeParticipant>;
