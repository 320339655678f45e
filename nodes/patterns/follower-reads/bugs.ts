/**
 * Wrong on purpose: followers that return old or uncommitted state, or changes in the wrong order.
 */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { followerReads, type MakeFollowerReads } from './follower-reads.ts';
import type { MakeVisibleState } from './visible-state.ts';

export const followerReadsBugs = {
  'ignore-token': {
    mistake: 'serves reads from its state, even if the client has seen a newer one',
    shows: { under: ['slow-link', 'partition', 'pause'], as: ['session-guarantees', 'causal'] },
    part(env, options) {
      const reads = followerReads(env, options);
      return { ...reads, read: (_, read) => reads.read(0, read) };
    },
  },
} satisfies PlantedBugs<MakeFollowerReads>;

/** How long a change may stay hidden while a later one is already visible. */
const hiddenMsMax = 500;

/** Nodes that show a state that never existed. */
export const visibleStateBugs = {
  'read-uncommitted': {
    mistake: 'shows what is in its log, committed or not',
    shows: { under: ['partition', 'pause'], as: ['session-guarantees', 'causal'] },
    part: () => (_, values) => values.logged(),
  },
  // Amazon RDS for PostgreSQL 17.4 showed a long fork: transactions became visible on replicas in
  // another order than on the primary (https://jepsen.io/analyses/amazon-rds-for-postgresql-17.4).
  'apply-out-of-commit-order': {
    mistake: 'shows changes in another order than they were committed in',
    shows: { under: ['partition', 'kill', 'pause'], as: ['session-guarantees', 'causal'] },
    part(env) {
      const delays = env.random.fork('visibility');
      const shown = new Map<string, unknown>();
      return (key, values) => {
        const committed = values.committed();
        if (!shown.has(key)) shown.set(key, committed);
        if (shown.get(key) !== committed)
          env.after(delays.integer(0, hiddenMsMax), () => shown.set(key, committed));
        return shown.get(key);
      };
    },
  },
} satisfies PlantedBugs<MakeVisibleState>;
