/**
 * Replicas that have applied the same committed entries have the same data. This also shows a bug
 * behind the log, such as an entry that is applied twice or a snapshot that lacks a key.
 */
import { isFromStatus, type Observed, precedes } from '../../../src/core/model/observed.ts';
import { type Caveat, violated } from '../../../src/core/seams/invariant.ts';
import { observedInvariant } from '../../../src/core/seams/observed-invariant.ts';

type Digested = Observed<'state-digested'>;

export const replicaStatesAgree = observedInvariant({
  name: 'replica-states-agree',
  description: 'replicas have equal digests of their data at equal indexes',
  needs: {
    fields: { 'state-digested': ['index', 'digest'], 'state-left-out': ['reason'] },
    events: [['state-digested']],
    situation: 'two nodes with a digest at one index',
    order: 'none',
  },
  begin(group) {
    /** By position, the latest digest of each node. */
    const positions = new Map<string, Map<string, Digested>>();
    const compared = new Set<string>();
    const leftOut: Observed<'state-left-out'>[] = [];
    let isShard = false;
    return {
      caveat() {
        // Which nodes hold a shard is not known.
        const expected = isShard || compared.size === 0 ? [] : [...group.nodes];
        return uncomparedCaveat(
          leftOut,
          expected.filter((node) => !compared.has(node)),
        );
      },
      onEvent(event) {
        if (event.event === 'state-left-out') {
          leftOut.push(event);
          return undefined;
        }
        isShard = event.seen.group?.includes('/') === true;
        const byNode = positions.getOrInsertComputed(
          positionOf(event),
          () => new Map<string, Digested>(),
        );
        const isRepeated = byNode.get(event.node)?.seen.start === event.seen.start;
        byNode.set(event.node, event);
        // After a loss of data an index may be used again, but not by two replicas at once.
        const others = [...byNode.values()].filter(
          (other) =>
            other !== event && (areSimultaneous(other, event) || group.allKeptData(other, event)),
        );
        if (others.length > 0 && !isRepeated) group.countCase();
        for (const { node } of others) compared.add(node).add(event.node);
        const other = others.find(({ digest }) => digest !== event.digest);
        if (other === undefined) return undefined;
        return violated(
          `at index ${event.index}, the data of ${event.node} differed from that of ${other.node}: the digests are ${event.digest} and ${other.digest}`,
          [other, event],
        );
      },
    };
  },
});

/** No violation: a witness has no data, and a correct replica may be slow. */
function uncomparedCaveat(
  leftOut: readonly Observed<'state-left-out'>[],
  neverCompared: readonly string[],
): Caveat | undefined {
  const byNode = [...Map.groupBy(leftOut, ({ node }) => node).values()];
  const clauses = byNode.map((all) => {
    const { node, reason } = all.at(-1)!;
    const count =
      all.length === 1 ? 'an idle comparison' : `${all.length} idle comparisons, the last`;
    return `${node} was left out of ${count} because it ${reason}`;
  });
  if (neverCompared.length > 0)
    clauses.unshift(`the data of ${neverCompared.join(', ')} was never compared`);
  if (clauses.length === 0) return undefined;
  return { summary: clauses.join('; '), events: byNode.map((all) => all.at(-1)!) };
}

/** A status and a log line may count and hash in different ways. */
const positionOf = ({ index, scope, seen }: Digested): string =>
  JSON.stringify([seen.source, index, scope || '']);

const areSimultaneous = (earlier: Digested, later: Digested): boolean =>
  isFromStatus(later) && !precedes(earlier, later);
