/**
 * Finds clues about entries that were committed with too few copies: what they have in common. A
 * clue is a sentence that explains a finding from the nodes' traces.
 */
import { clue, clueFinder } from '../../../src/core/seams/clue.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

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
  readonly copies: number;
  readonly hasOwnCopy: boolean;
  /** The first entry of its generation. */
  readonly isFirst: boolean;
}

/** An entry is committed when the first node applies it. */
function commitsIn(events: readonly Traced<'entry-appended' | 'entry-applied'>[]): Commit[] {
  const holders = new Map<string, Set<string>>();
  const commits: Commit[] = [];
  let last = { index: 0, generation: 0 };
  for (const event of events) {
    if (event.index <= last.index) continue;
    const name = `${event.index} ${event.generation}`;
    const nodes = holders.get(name) ?? new Set<string>();
    if (event.event === 'entry-appended') holders.set(name, nodes.add(event.node));
    else {
      commits.push({
        copies: nodes.size,
        hasOwnCopy: nodes.has(event.node),
        isFirst: event.generation !== last.generation,
      });
      last = event;
    }
  }
  return commits;
}
