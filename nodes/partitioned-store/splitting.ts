/**
 * Splits the key ranges that this node owns when they are too large or too busy. A split is first
 * recorded in the node's log, and then adds the start of the new range to the map of partitions in
 * the core (the three nodes that run consensus).
 */
import type { Env } from '../sdk/env.ts';
import type { Assigned } from '../patterns/fixed-partitions/assigned.ts';
import { partitionAt } from '../patterns/fixed-partitions/partition-map.ts';
import { splitKeyOf } from '../patterns/key-range-partitions/split-key.ts';
import { ignoreSessionError } from './core-lease.ts';
import type { CoreClient } from './core-client.ts';
import type { Options } from './options.ts';
import type { Parts } from './parts.ts';
import type { Storage } from './storage.ts';

export interface SplittingOptions {
  readonly options: Options;
  readonly parts: Pick<Parts, 'resumeSplits'>;
  readonly storage: Storage;
  readonly core: Pick<CoreClient, 'reassign'>;
  /** How often each key was used after the last check. */
  readonly uses: Map<string, number>;
}

/** How often the owner checks the size and load of its ranges. */
const checkEveryMs = 200;

export function splitRanges(
  env: Env,
  { options, parts, storage, core, uses }: SplittingOptions,
): void {
  const { holdings, values, log } = storage;
  const limits = {
    keysMax: options['split-keys-max'],
    usesMax: (options['split-uses-max'] * checkEveryMs) / 1000,
  };

  /**
   * Asks the core to create the new range, and repeats that until the range is in the map, which
   * removes its key from `holdings.splitting`. A split cannot be abandoned, because a delayed
   * request may still take effect.
   */
  const commitSplit = async (splitKey: string): Promise<void> => {
    if (!holdings.splitting.has(splitKey)) return;
    const from = { start: splitKey, change: 0 } as const;
    await core.reassign({ from, owner: env.node }).catch(ignoreSessionError);
    env.after(options['retry-ms'], () => void commitSplit(splitKey));
  };
  const split = (range: Assigned, keys: readonly string[]): void => {
    const at = splitKeyOf(keys, (key) => uses.get(key) ?? 0, limits);
    if (at === undefined) return;
    // From here on the range must not be handed over.
    holdings.splitting.add(at);
    log.append({ kind: 'splitting', at }, () => {
      env.trace('range-split', { range: range.start, at, keys: keys.length });
      void commitSplit(at);
    });
  };
  const checkRanges = (): void => {
    const { map } = holdings;
    const isOwn = (key: string): boolean => partitionAt(map, key)?.owner === env.node;
    const ranges = Map.groupBy(values.keys(isOwn), (key) => partitionAt(map, key)!);
    // A range with a `to` is about to move to another node, and is left alone.
    for (const [range, keys] of ranges)
      if (range.to === undefined && !holdings.isSplitting(range)) split(range, keys);
    uses.clear();
    env.after(checkEveryMs, checkRanges);
  };

  // Complete the splits that were recorded before a restart.
  for (const at of parts.resumeSplits(holdings.splitting, values, holdings.map))
    void commitSplit(at);
  env.after(checkEveryMs, checkRanges);
}
