/**
 * The guarantee of a quorum, as far as the events of a user's system can prove it.
 *
 * A missing `entry-appended` may be late, or swallowed by a kill. Only later lines of the same
 * process prove it missing. An entry of generation 4 that a node applies in generation 5 was
 * committed in 4 or 5. A process that went from below 4 to above 5 without appending it had no part
 * in that. Every other node counts as a possible holder.
 */
import { majorityOf, type NodeId } from '../../../src/core/model/ids.ts';
import type { Observed } from '../../../src/core/model/observed.ts';
import { type InvariantResult, violated } from '../../../src/core/seams/invariant.ts';
import {
  claimOf,
  type ObservedGroup,
  observedInvariant,
} from '../../../src/core/seams/observed-invariant.ts';
import { firstViolation } from '../observed-judges.ts';
import { appliedEntriesAreOnAMajority } from './invariants.ts';

type Entered = Observed<'generation-entered'>;

/** What one process has printed. */
interface Replica {
  readonly first: Entered;
  generation: number;
  /** The highest index that it appended, by the entry's generation and then by its own. */
  readonly appended: Map<number, Map<number, number>>;
}

interface Commit {
  readonly entry: Observed<'entry-applied'>;
  /** The generation of the node that applied it. */
  readonly appliedIn: number;
}

interface VoterCount {
  readonly voters: number;
  /** The generation in which the process printed another count. */
  replacedIn: number;
}

export const observedEntriesOnAMajority = observedInvariant({
  ...claimOf(appliedEntriesAreOnAMajority),
  needs: {
    fields: {
      'voters-counted': ['voters'],
      'generation-entered': ['generation'],
      'entry-appended': ['index', 'generation'],
      'entry-applied': ['index', 'generation'],
    },
    events: [['voters-counted'], ['generation-entered'], ['entry-appended'], ['entry-applied']],
    situation: 'a generation whose last applied entry was appended by a majority',
    order: 'stream',
    complete: true,
    overRestarts: true,
  },
  begin(group) {
    const replicas = new Map<string, Replica>();
    const counts = new Map<string, VoterCount[]>();
    /** A log has no gaps, so the highest entry of each pair of generations stands for all. */
    const commits = new Map<string, Commit>();
    return {
      onEvent(event) {
        const stream = group.streamOf(event);
        const replica = replicas.get(stream);
        if (event.event === 'voters-counted') {
          const own = counts.getOrInsertComputed(stream, () => []);
          if (own.length > 0) own.at(-1)!.replacedIn = replica?.generation ?? Infinity;
          own.push({ voters: event.voters, replacedIn: Infinity });
          return undefined;
        }
        const { generation } = event;
        if (event.event === 'generation-entered') {
          if (replica) replica.generation = generation;
          else replicas.set(stream, { first: event, generation, appended: new Map() });
        } else if (replica && event.event === 'entry-appended') {
          const highest = replica.appended.getOrInsertComputed(generation, () => new Map());
          const before = highest.get(replica.generation) ?? 0;
          highest.set(replica.generation, Math.max(before, event.index));
        } else if (replica && event.event === 'entry-applied' && replica.generation >= generation) {
          const key = `${generation} ${replica.generation}`;
          if (event.index > (commits.get(key)?.entry.index ?? 0))
            commits.set(key, { entry: event, appliedIn: replica.generation });
        }
        return undefined;
      },
      atEnd() {
        const allCounts = [...counts.values()].flat();
        const allReplicas = [...replicas.values()];
        return firstViolation(commits.values(), (commit) => {
          const voters = allCounts
            .filter(({ replacedIn }) => replacedIn >= commit.entry.generation)
            .reduce((least, each) => Math.min(least, each.voters), group.nodes.size);
          return judgeCommit(group, commit, allReplicas, voters);
        });
      },
    };
  },
});

function judgeCommit(
  group: ObservedGroup,
  { entry, appliedIn }: Commit,
  replicas: readonly Replica[],
  voters: number,
): InvariantResult | undefined {
  const holders = new Set<NodeId>();
  const possible = new Set(group.nodes);
  for (const { first, generation, appended } of replicas) {
    const holds = [...(appended.get(entry.generation) ?? [])].some(
      ([appendedIn, index]) => appendedIn <= appliedIn && index >= entry.index,
    );
    const wentThrough = first.generation < entry.generation && generation > appliedIn;
    if (holds) holders.add(first.node);
    else if (wentThrough && group.allKeptData(replicas[0]!.first, first))
      possible.delete(first.node);
  }
  if (holders.size >= majorityOf(voters)) group.countCase();
  const most = [...possible.union(holders)];
  // Entries that no node appended come from elsewhere, such as an initial configuration.
  if (holders.size === 0 || most.length >= majorityOf(voters)) return undefined;
  return violated(
    `${entry.node} applied entry ${entry.index} of generation ${entry.generation} when at most ${most.length} of ${voters} voters had it on disk: ${most.join(' ')}`,
    [entry],
  );
}
