/** Reads many keys at every node, to find a node whose data differs from that of the others. */
import { untilCompletion } from '../../core/generator/until.ts';
import { nothing } from '../../core/generator/step.ts';
import type { Key } from '../../core/history/entry.ts';
import type { Generator } from '../../core/seams/generator.ts';
import type { NodeReadOptions } from './convergence-reads.ts';
import { onEachClient } from './key-retries.ts';

/** A node gets a further reader for each this many keys, as far as there are clients. */
const keysPerReader = 100;
/**
 * A reader leaves its node after this many failures in a row. A follower may refuse every read,
 * but one timeout or one bad key must not hide the rest of a node's data.
 */
const failuresMax = 3;

/** The time is limited, so the most important keys should come first. */
export async function readKeysAtEveryNode(
  { nodes, threads, finalReads, run, signal }: NodeReadOptions,
  keys: readonly Key[],
): Promise<void> {
  const wanted = Math.ceil(keys.length / keysPerReader);
  const readersPerNode = Math.max(1, Math.min(wanted, Math.floor(threads / nodes)));
  const shares = Map.groupBy(keys, (_, index) => index % readersPerNode);
  // With fewer clients than nodes, it takes several rounds.
  for (let offset = 0; offset < nodes && !signal.aborted; offset += threads) {
    const readers = Array.from({ length: threads }, (_, thread) => {
      const share = shares.get(Math.floor((thread + offset) / nodes));
      return share === undefined ? nothing : untilFailing(finalReads(share));
    });
    await run(onEachClient(readers), offset);
  }
}

function untilFailing(reads: Generator): Generator {
  let failures = 0;
  return untilCompletion(({ type }) => {
    failures = type === 'ok' ? 0 : failures + 1;
    return failures >= failuresMax;
  }, reads);
}
