/**
 * Finds clues about entries that were committed with too few copies: what they have in common. A
 * clue is a sentence that explains a finding from the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported).
 */
import { clue, clueFinder } from '../../../src/core/seams/clue.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

/**
 * Reports how many entries were committed before a majority had them on disk, and whether these
 * lacked the leader's own copy or were mostly the first entries of new leaders.
 */
const fewCopies = clueFinder({
  name: 'few-copies',
  reads: ['entry-appended', 'entry-applied'],
  *find(events, { type, members }) {
    if (type !== 'applied-entries-are-on-a-majority') return;
    const commits = commitsIn(events);
    const early = commits.filter(({ copies }) => 2 * copies <= members);
    if (early.length === 0) return;
    const fewest = early.reduce((least, { copies }) => Math.min(least, copies), members);
    const firsts = commits.filter(({ isFirst }) => isFirst);
    const earlyFirsts = early.filter(({ isFirst }) => isFirst).length;
    yield clue(
      [
        `Leaders committed ${early.length} of ${commits.length} entries before a majority had reported them as on disk, with as few as ${fewest} of ${members} copies`,
        ...(early.every(({ hasOwnCopy }) => !hasOwnCopy)
          ? ["each time the leader's own copy was not on disk yet"]
          : []),
        ...(2 * earlyFirsts >= early.length
          ? [
              `${earlyFirsts} of them were the first entry of a new leader, of ${firsts.length} such entries`,
            ]
          : []),
      ].join('; '),
    );
  },
});

export const quorumClues = [fewCopies];

interface Commit {
  /** How many nodes had the entry on disk when it was committed. */
  readonly copies: number;
  /** Whether the node that committed it was among them. */
  readonly hasOwnCopy: boolean;
  /** The first entry of its generation. */
  readonly isFirst: boolean;
}

/** An entry is committed when the first node applies it. */
function commitsIn(events: readonly Traced<'entry-appended' | 'entry-applied'>[]): Commit[] {
  /** By index and generation, the nodes that have the entry on disk. */
  const holders = new Map<string, Set<string>>();
  const commits: Commit[] = [];
  let lastCommitted = { index: 0, generation: 0 };
  for (const event of events) {
    if (event.index <= lastCommitted.index) continue;
    const name = `${event.index} ${event.generation}`;
    const nodes = holders.get(name) ?? new Set<string>();
    if (event.event === 'entry-appended') holders.set(name, nodes.add(event.node));
    else {
      commits.push({
        copies: nodes.size,
        hasOwnCopy: nodes.has(event.node),
        isFirst: event.generation !== lastCommitted.generation,
      });
      lastCommitted = event;
    }
  }
  return commits;
}
