/**
 * Looks up the owner of a key in this node's map of partitions, and decides whether this node
 * accepts reads and writes ("work") on its own keys. It refuses work on a partition that it is
 * handing over. The map is complete once it has at least `options.partitions` entries.
 *
 * The rules themselves are in `parts`, so that a planted bug can replace each with a wrong one.
 */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import type { Assigned } from '../patterns/fixed-partitions/assigned.ts';
import type { HandoverState } from '../patterns/fixed-partitions/fixed-partitions.ts';
import type { PartitionMap } from '../patterns/fixed-partitions/partition-map.ts';
import { cutScan, type KeySpan } from '../patterns/key-range-partitions/scan-pieces.ts';
import type { Env } from '../sdk/env.ts';
import type { CoreLease } from './core-lease.ts';
import type { Holdings } from './holdings.ts';
import type { Options } from './options.ts';
import type { Parts } from './parts.ts';
import { positionsBy } from './positions.ts';

/** Throws `partition-moving` while the owner is unknown. */
export type OwnerOf = (key: string) => NodeId;

export interface Partitions {
  /** Undefined while the map is not complete. */
  partitionOf(key: string): Assigned | undefined;
  /** A copy of the current owners, which later changes do not affect. */
  readonly ownersNow: () => OwnerOf;
  /** Whether the node accepts work on these keys. */
  takesWorkOn(keys: readonly string[]): boolean;
  /** Whether the node accepts work on all keys whose positions in the map are in these spans. */
  takesWorkIn(spans: readonly KeySpan[]): boolean;
  /** The key's position in the map: its hash, or the key itself if partitions are ranges. */
  positionOf(key: string): string;
  /**
   * Partitions that the node is sending to another, by their starts: it accepts no work on them.
   */
  readonly sending: Set<string>;
}

export interface PartitionsOptions {
  readonly options: Pick<Options, 'partitions' | 'hasRanges'>;
  readonly holdings: Pick<Holdings, 'map' | 'hasGiven'>;
  readonly lease: Pick<CoreLease, 'isHeld'>;
  readonly parts: Pick<Parts, 'placeOf' | 'takesWork' | 'permissions' | 'rangeOf'>;
  /** Called for each key that the node accepts work on. */
  readonly used: (key: string) => void;
}

export function partitionsOf(
  env: Pick<Env, 'node' | 'trace'>,
  { options, holdings, lease, parts, used }: PartitionsOptions,
): Partitions {
  const positionIn = positionsBy(options, parts);
  /** The map when the node started. Only a planted bug in `rangeOf` uses it. */
  const mapAtStart = holdings.map;
  const sending = new Set<string>();
  /** How far this node is with handing the partition over. */
  const stateOf = (partition: Assigned): HandoverState => {
    if (holdings.hasGiven(partition)) return 'has given it';
    return sending.has(partition.start) ? 'sends it' : 'not giving';
  };
  const partitionIn = (map: PartitionMap<Assigned>, key: string): Assigned | undefined =>
    map.length < options.partitions
      ? undefined
      : parts.rangeOf(map, positionIn(map, key), mapAtStart);
  const partitionOf = (key: string): Assigned | undefined => partitionIn(holdings.map, key);

  const takesWorkNow = (state: HandoverState): boolean =>
    parts.takesWork(state) && parts.permissions.mayServe(lease.isHeld);
  /** Whether the node accepts work on one key. Also traces the decision, and counts the use. */
  const admitKey = (key: string): boolean => {
    const partition = partitionOf(key);
    if (partition?.owner !== env.node) return false;
    const { start, change } = partition;
    const state = stateOf(partition);
    if (!takesWorkNow(state)) {
      env.trace('own-key-refused', { key, partition: start, state });
      return false;
    }
    const position = positionIn(holdings.map, key);
    env.trace('key-used', { key, place: position, partition: start, change });
    used(key);
    return true;
  };
  return {
    partitionOf,
    sending,
    ownersNow() {
      const { map } = holdings;
      return (key) => {
        const partition = partitionIn(map, key);
        if (partition === undefined) throw new SessionError('partition-moving');
        return partition.owner;
      };
    },
    takesWorkOn: (keys) => keys.every(admitKey),
    takesWorkIn: (spans) =>
      holdings.map.length >= options.partitions &&
      spans
        .flatMap((span) => cutScan(holdings.map, span))
        .every(({ partition }) => partition.owner === env.node && takesWorkNow(stateOf(partition))),
    positionOf: (key) => positionIn(holdings.map, key),
  };
}
