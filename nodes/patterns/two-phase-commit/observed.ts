/** The guarantees of two-phase commit, as far as a user's events can prove them. */
import { ruleInvariant } from '../../../src/core/event-rules/rule-invariant.ts';
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { agreeing } from '../observed-judges.ts';
import { transactionsEndAlike } from './invariants.ts';

export const observedTransactionsEndAlike = observedInvariant({
  ...claimOf(transactionsEndAlike),
  needs: {
    fields: { 'transaction-ended': ['transaction', 'as'] },
    events: [['transaction-ended']],
    situation: 'a transaction that a second node ends as committed or aborted',
    order: 'none',
    acrossRoles: true,
  },
  begin: (group) =>
    agreeing<'transaction-ended'>(group, {
      // Another word, such as `rolled back`, may mean the same as one of these.
      subjectOf: ({ transaction, as }) =>
        as === 'committed' || as === 'aborted' ? transaction : undefined,
      valueOf: ({ as }) => as,
      describe: (first, other) =>
        `${first.node} ${first.as} transaction ${first.transaction}, and ${other.node} ${other.as} it`,
    }),
});

export const yesVotesEnd = ruleInvariant(
  {
    name: 'yes-votes-end',
    kind: 'every-gets',
    begun: 'yes-voted',
    ended: ['transaction-ended'],
    by: ['node', 'transaction'],
  },
  {
    description: 'a participant ends each transaction that it has voted for, even after a restart',
    situation: 'a vote whose transaction has ended',
  },
);
