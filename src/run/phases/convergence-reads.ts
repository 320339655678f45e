/**
 * The final reads of an eventually consistent system, which the `converged` checker judges. Every
 * node is read, then read again for the objects on which the nodes disagree, until they agree or
 * the bound has passed. One round proves nothing, because a write of unknown outcome may take
 * effect between two reads.
 */
import { compareNodeResults } from '../../../checkers/converged/compare.ts';
import { lastResults, type ReadObject } from '../../../checkers/converged/last-results.ts';
import type { Entry, Key } from '../../core/history/entry.ts';
import { pair } from '../../core/history/operation.ts';
import type { Generator } from '../../core/seams/generator.ts';
import { type Clock, nsPerMs, nsPerSecond, sleep } from '../../core/time.ts';
import { eachThread } from '../../core/generator/each-thread.ts';
import { onClients, onThreads } from '../../core/generator/on-threads.ts';

export interface NodeReadOptions {
  readonly nodes: number;
  readonly threads: number;
  /** The workload's final reads of these keys. */
  readonly finalReads: (keys: readonly Key[]) => Generator;
  /**
   * Runs the generator with each thread t at node t + `offset`, and resolves with the clients'
   * entries.
   */
  readonly run: (generator: Generator, offset: number) => Promise<readonly Entry[]>;
  readonly signal: AbortSignal;
}

export interface ConvergenceReadOptions extends NodeReadOptions {
  readonly clock: Clock;
  readonly boundSeconds: number;
  /** Whether lists with the same elements are equal in any order; undefined if not specified. */
  readonly anyOrder: boolean | undefined;
  readonly keys: readonly Key[];
  /** Whether to retry once if a node did not respond at all in the first round. */
  readonly retriesSilent?: boolean;
  readonly onFirstRound?: () => void;
}

const pauseMsFirst = 250;
const pauseMsMax = 4000;

/** Resolves when the nodes agree, the bound has passed, or the signal has aborted. */
export async function readUntilConverged(options: ConvergenceReadOptions): Promise<void> {
  const { clock, boundSeconds, keys, anyOrder, signal } = options;
  const deadlineNs = clock.now() + boundSeconds * nsPerSecond;
  const entries: Entry[] = [];
  let keysToRead = keys;
  for (let pauseMs = pauseMsFirst; ; pauseMs = Math.min(pauseMsMax, 2 * pauseMs)) {
    const isLast = clock.now() >= deadlineNs;
    entries.push(...(await readAtEveryNode(options, keysToRead)));
    const isFirstRound = pauseMs === pauseMsFirst;
    if (isFirstRound) options.onFirstRound?.();
    const differing = divergentObjects(entries, anyOrder);
    const responding = new Set(entries.filter(({ type }) => type === 'ok').map(({ node }) => node));
    const mustRetrySilentNode =
      options.retriesSilent === true && isFirstRound && responding.size < options.nodes;
    if ((differing.length === 0 && !mustRetrySilentNode) || isLast || signal.aborted) return;
    const differingKeys = differing.flatMap(({ key }) => (key === undefined ? [] : [key]));
    // Read only the differing keys next. All are read if a differing object has no key, or a node
    // was silent.
    keysToRead =
      differingKeys.length === differing.length && !mustRetrySilentNode
        ? [...new Set(differingKeys)]
        : keys;
    await sleep(clock, Math.min(pauseMs * nsPerMs, Math.max(0, deadlineNs - clock.now())));
  }
}

/**
 * Reads the keys once at each node; resolves with the clients' entries. With fewer clients than
 * nodes, it takes several rounds.
 */
export async function readAtEveryNode(
  { nodes, threads, finalReads, run, signal }: NodeReadOptions,
  keys: readonly Key[],
): Promise<readonly Entry[]> {
  const entries: Entry[] = [];
  for (let offset = 0; offset < nodes && !signal.aborted; offset += threads) {
    const reads = onThreads((_, index) => index < nodes - offset, eachThread(finalReads(keys)));
    entries.push(...(await run(onClients(reads), offset)));
  }
  return entries;
}

/**
 * The objects for which nodes returned different results, or that only some of the responsive nodes
 * returned.
 */
function divergentObjects(entries: readonly Entry[], anyOrder?: boolean): readonly ReadObject[] {
  const nodeOf = new Map(entries.map(({ index, node }) => [index, node]));
  const objects = lastResults(pair(entries).operations, (entry) => nodeOf.get(entry));
  const responding = new Set(objects.flatMap(({ results }) => results.map(({ node }) => node)));
  return objects.filter(({ results }) => {
    const comparison = compareNodeResults(results, anyOrder);
    const isDifferent = comparison === 'contradicting' || comparison === 'changing';
    return isDifferent || results.length < responding.size;
  });
}
