/**
 * A data node's durable state about partitions: the latest map that it has seen, the versions of
 * keys that are arriving from other nodes, and the partitions that it has handed over. The state is
 * built by applying the records of the node's log.
 *
 * It determines which values the node stores. A partition's versions are installed when the map
 * assigns the partition to this node, and discarded when the map assigns it to another.
 *
 * A partition is identified by its `start`, and `change` numbers its states in the map. The map is
 * decided by the core, the three nodes that run consensus.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { Assigned } from '../patterns/fixed-partitions/assigned.ts';
import {
  partitionAt,
  withPartition,
  type PartitionMap,
} from '../patterns/fixed-partitions/partition-map.ts';
import type { ReplicatedState } from '../patterns/low-water-mark/replicated-state.ts';
import type { Arriving } from './messages.ts';
import type { PositionIn } from './positions.ts';
import type { VersionedStore } from './values.ts';

export type HoldingRecord =
  | { readonly kind: 'assigned'; readonly partition: Assigned }
  | ({ readonly kind: 'arrived' } & Arriving)
  /** The new owner has everything; from here on only the core decides who owns the partition. */
  | { readonly kind: 'given'; readonly start: string; readonly change: number }
  /** The owner splits a range at this key, and must complete the split. */
  | { readonly kind: 'splitting'; readonly at: string };

interface Saved {
  readonly map: PartitionMap<Assigned>;
  readonly arrived: readonly Arriving[];
  readonly given: readonly (readonly [start: string, change: number])[];
  readonly splitting: readonly string[];
}

export interface Holdings extends ReplicatedState<Saved> {
  readonly map: PartitionMap<Assigned>;
  /** Whether this state of the partition is later than the one in the map. */
  isNewer(partition: Assigned): boolean;
  /** Whether this node has recorded the handover of the partition in its current state. */
  hasGiven(partition: Assigned): boolean;
  /** The split keys of new ranges that are not in the map yet. */
  readonly splitting: Set<string>;
  isSplitting(range: Assigned): boolean;
  /**
   * Whether this is the next part of the current transfer, or the first of a newer transfer. A
   * transfer is identified by `begun`, the time at which the sender started it.
   */
  isNext(part: Arriving): boolean;
  apply(record: HoldingRecord): void;
}

export function holdings(
  self: NodeId,
  values: Pick<VersionedStore, 'replace' | 'discard'>,
  placeIn: PositionIn,
): Holdings {
  let map: PartitionMap<Assigned> = [];
  /** By partition: the last part that arrived, with the versions of all parts so far. */
  const arrived = new Map<string, Arriving>();
  /** By partition: the state (`change`) in which this node completed the handover. */
  const handedOver = new Map<string, number>();
  const splitting = new Set<string>();

  const knownStateOf = ({ start }: Assigned): Assigned | undefined =>
    map.find((each) => each.start === start);
  const isNewer = (partition: Assigned): boolean =>
    partition.change > (knownStateOf(partition)?.change ?? 0);
  /** Puts a newer state of a partition into the map, and installs or discards its values. */
  const assign = (partition: Assigned): void => {
    if (!isNewer(partition)) return;
    const { start, change, owner } = partition;
    const before = knownStateOf(partition);
    map = withPartition(map, partition);
    splitting.delete(start);
    // A newer state ends the transfer: it succeeded if this node is the owner now.
    const inTransit = arrived.get(start);
    if (inTransit !== undefined && inTransit.change < change) {
      arrived.delete(start);
      if (owner === self) values.replace(inTransit.versions);
    }
    handedOver.delete(start);
    if (before?.owner === self && owner !== self)
      values.discard((key) => partitionAt(map, placeIn(map, key))?.start === start);
  };
  return {
    get map() {
      return map;
    },
    splitting,
    isNewer,
    isSplitting: ({ start }) =>
      splitting.values().some((at) => partitionAt(map, at)?.start === start),
    hasGiven: ({ start, change }) => handedOver.get(start) === change,
    isNext({ start, begun, part }) {
      const last = arrived.get(start);
      return last?.begun === begun
        ? part === last.part + 1
        : part === 1 && begun > (last?.begun ?? 0);
    },
    apply(record) {
      if (record.kind === 'assigned') assign(record.partition);
      else if (record.kind === 'given') handedOver.set(record.start, record.change);
      else if (record.kind === 'splitting') splitting.add(record.at);
      else {
        // Part 1 starts a transfer afresh; later parts add to it.
        const { kind: _, ...arriving } = record;
        const earlierVersions = record.part === 1 ? [] : arrived.get(record.start)!.versions;
        arrived.set(record.start, {
          ...arriving,
          versions: [...earlierVersions, ...record.versions],
        });
      }
    },
    save: () => ({
      map,
      arrived: [...arrived.values()],
      given: [...handedOver],
      splitting: [...splitting],
    }),
    load(saved) {
      ({ map } = saved);
      for (const each of saved.arrived) arrived.set(each.start, each);
      for (const [start, change] of saved.given) handedOver.set(start, change);
      for (const at of saved.splitting) splitting.add(at);
    },
  };
}
