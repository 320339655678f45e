/**
 * Replicas that have applied the same committed entries have the same data. This also shows a bug
 * behind the log, such as an entry that is applied twice or a snapshot that lacks a key.
 */
import { getOrAdd } from '../../../src/core/data/get-or-add.ts';
import { isFromStatus, type Observed, precedes } from '../../../src/core/model/observed.ts';
import { violated } from '../../../src/core/seams/invariant.ts';
import { observedInvariant } from '../../../src/core/seams/observed-invariant.ts';

type Digested = Observed<'state-digested'>;

export const replicaStatesAgree = observedInvariant({
  name: 'replica-states-agree',
  description: 'replicas have equal digests of their data at equal indexes',
  needs: {
    fields: { 'state-digested': ['index', 'digest'] },
    events: [['state-digested']],
    situation: 'two nodes with a digest at one index',
    order: 'none',
  },
  begin(group) {
    /** By position, the latest digest of each node. */
    const positions = new Map<string, Map<string, Digested>>();
    return {
      onEvent(event) {
        const byNode = getOrAdd(positions, positionOf(event), () => new Map<string, Digested>());
        const isRepeated = byNode.get(event.node)?.seen.start === event.seen.start;
        byNode.set(event.node, event);
        // After a loss of data an index may be used again, but not by two replicas at once.
        const others = [...byNode.values()].filter(
          (other) =>
            other !== event && (areSimultaneous(other, event) || group.allKeptData(other, event)),
        );
        if (others.length > 0 && !isRepeated) group.countCase();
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

/** A status and a log line may count and hash in different ways. */
const positionOf = ({ index, scope, seen }: Digested): string =>
  JSON.stringify([seen.source, index, scope || '']);

const areSimultaneous = (earlier: Digested, later: Digested): boolean =>
  isFromStatus(later) && !precedes(earlier, later);
