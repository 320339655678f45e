/** Weights for how often a campaign runs two nemeses together, relative to other pairs. */

const crashes = ['kill', 'power-loss', 'vanish'];

/** A row gives its weight to every pair of one nemesis from each list. Other pairs weigh 1. */
const weights: readonly (readonly [readonly string[], readonly string[], number])[] = [
  // A slow disk widens every window between "written" and "synced".
  [['slow-disk'], ['power-loss'], 12],
  [['slow-disk'], ['kill', 'vanish', 'succession'], 6],
  // Nodes that have missed different updates crash, or elect a leader.
  [['partition', 'succession'], crashes, 4],
  // A message that is late or lost spans an election.
  [['late-message', 'flaky-link'], ['partition', 'succession', 'kill', 'pause'], 3],
  // A lease ends at different times for its holder and for the others.
  [['clock'], ['partition', 'pause'], 3],
  [['lost-reply', 'failpoint'], ['kill', 'restart'], 3],
];

function weightOf(one: string, other: string): number {
  const row = weights.find(
    ([first, second]) =>
      (first.includes(one) && second.includes(other)) ||
      (first.includes(other) && second.includes(one)),
  );
  if (row === undefined) return 1;
  const [, , weight] = row;
  return weight;
}

/** Repeats each pair as many times as its weight. */
export const byWeight = (pairs: readonly (readonly string[])[]): (readonly string[])[] =>
  pairs.flatMap((pair) => Array.from({ length: weightOf(pair[0]!, pair[1]!) }, () => pair));
