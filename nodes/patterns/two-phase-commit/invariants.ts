/** The guarantees of two-phase commit. */
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

export const transactionsEndAlike = eventInvariant<'transaction-ended'>({
  name: 'transactions-end-alike',
  description: 'what one participant of a transaction commits, no other aborts',
  reads: ['transaction-ended'],
  provedByItsEvents: true,
  begin() {
    const ends = new Map<string, Traced<'transaction-ended'>>();
    return {
      onEvent(event) {
        const { node, transaction, as } = event;
        const first = ends.get(transaction);
        if (first !== undefined && first.as !== as)
          return violated(
            `${first.node} ${first.as} transaction ${transaction}, and ${node} ${as} it`,
            [first, event],
          );
        ends.set(transaction, first ?? event);
      },
      atEnd: () =>
        ends.size === 0
          ? vacuous('no transaction ended')
          : held(`${ends.size} transactions, each ended in one way`),
    };
  },
});
