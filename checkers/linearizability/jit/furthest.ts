/**
 * Finds the first return that no order gets past.
 *
 * The search backtracks early when a *later* operation becomes impossible, so the event that it
 * reports is only a starting point. Every prefix of a linearizable history is linearizable, so the
 * event is found by checking prefixes: first in doubling steps, then by bisection.
 *
 * A problem is the numbered operations of one object (`problem.ts`). In `events`, an operation's
 * number stands for its call, and `~number` for its return. `attempts` runs searches under a
 * shared limit of work.
 */
import type { Attempts } from '../attempts.ts';
import type { Problem } from '../problem.ts';
import { recentOnly } from '../recent.ts';
import { everythingOf, upTo } from '../relax.ts';
import { firstClash } from '../zones.ts';

/**
 * `problem` must not be linearizable; `near` is the position of any return. If the attempts end
 * first, the result is a later event that no order gets past either.
 */
export function furthestEventOf(attempts: Attempts, problem: Problem, near: number): number {
  // For registers with unique writes, the event can be computed without a search.
  const clash = firstClash(problem);
  if (clash !== undefined) return clash.event;
  const direct = attempts.searchDirectly(problem, everythingOf(problem));
  if (direct?.kind === 'not-linearizable') return direct.furthestEvent;
  const returns: number[] = [];
  for (let position = 0; position < problem.events.length; position++)
    if (problem.events[position]! < 0) returns.push(position);
  // Whether the prefix up to this return is not linearizable. Its recent operations are tried alone
  // first, which is cheaper.
  const isBlocked = (index: number): boolean => {
    const prefix = upTo(problem, returns[index]!);
    if (recentOnly(attempts, problem, prefix) !== undefined) return true;
    return attempts.search(problem, prefix).kind === 'not-linearizable';
  };
  // Indexes into `returns`: the last known to be passable, and the first known to be blocked.
  let passable = -1;
  let blocked = returns.length - 1;
  const start = returns.indexOf(near);
  if (attempts.areOver()) return returns[blocked]!;
  if (isBlocked(start)) {
    blocked = start;
    for (let step = 1; blocked - step > passable && !attempts.areOver(); step *= 2) {
      if (!isBlocked(blocked - step)) passable = blocked - step;
      else blocked -= step;
    }
  } else {
    passable = start;
    for (let step = 1; passable + step < blocked && !attempts.areOver(); step *= 2) {
      if (isBlocked(passable + step)) blocked = passable + step;
      else passable += step;
    }
  }
  while (blocked - passable > 1 && !attempts.areOver()) {
    const middle = (passable + blocked) >> 1;
    if (isBlocked(middle)) blocked = middle;
    else passable = middle;
  }
  return returns[blocked]!;
}
