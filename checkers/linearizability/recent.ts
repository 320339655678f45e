/**
 * Searches for a contradiction among the operations that returned last, ignoring the results of all
 * earlier ones.
 *
 * Most contradictions are local: a stale read, and a recent write that replaced its value. Ignoring
 * results is sound (relax.ts), and the search stays short in histories of any length, because
 * hardly any of the earlier writes can help.
 *
 * A problem is the numbered operations of one object (`problem.ts`). In `events`, an operation's
 * number stands for its call, and `~number` for its return. A retention says for each operation
 * how much of it a weakened problem keeps (`relax.ts`): call and result (`kept`), only the call
 * (`forgotten`), or nothing.
 */
import type { Attempts } from './attempts.ts';
import type { Problem } from './problem.ts';
import { retentionWithoutResult, kept, type Retention } from './relax.ts';

/** A weaker retention with few operations that is not linearizable; undefined if none was found. */
export function recentOnly(
  attempts: Attempts,
  problem: Problem,
  retention: Retention,
): Retention | undefined {
  const total = retention.reduce((count, retained) => (retained === kept ? count + 1 : count), 0);
  for (let size = smallest; 2 * size < total && size <= largest; size *= growth) {
    const recent = lastReturned(problem, retention, size);
    const outcome = attempts.search(problem, recent);
    if (outcome.kind === 'not-linearizable') return recent;
    if (attempts.areOver()) break;
  }
  return undefined;
}

/** How many results the first attempt keeps, the factor for each next one, and the limit. */
const smallest = 32;
const growth = 8;
const largest = 2048;

/** Keeps the results of the `size` operations that returned last, and ignores the earlier ones. */
function lastReturned(problem: Problem, retention: Retention, size: number): Retention {
  const { events } = problem;
  const recent = retention.slice();
  let remaining = size;
  for (let position = events.length - 1; position >= 0; position--) {
    const operation = ~events[position]!;
    if (operation < 0 || recent[operation] !== kept) continue;
    if (remaining <= 0) recent[operation] = retentionWithoutResult(problem, operation);
    remaining--;
  }
  return recent;
}
