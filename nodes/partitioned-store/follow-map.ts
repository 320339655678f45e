/**
 * Keeps a data node's copy of the map of partitions up to date. The map is stored in the core, the
 * three nodes that run consensus. The node reads the whole map once, and then watches for changes.
 * Whenever the watch fails or stays silent, it continues at the next core node.
 */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import type { Reconnection } from '../patterns/consistent-core/consistent-core.ts';
import { readAssigned, type Assigned } from '../patterns/fixed-partitions/assigned.ts';
import { watchClient, type WatchClient } from '../patterns/state-watch/watch-client.ts';
import type { AllValues } from '../replicated-log/messages.ts';
import type { Env } from '../sdk/env.ts';
import { envTo, partitionPrefix, type CoreClient } from './core-client.ts';

export interface FollowOptions {
  readonly core: readonly NodeId[];
  readonly client: CoreClient;
  /** Decides how long to wait after a failure, and after which revision to resume. */
  readonly reconnection: Reconnection;
  /** Receives states of partitions in the core's order; some may already be known. */
  readonly seen: (partitions: readonly Assigned[]) => void;
}

/**
 * After this many reads without events, a watch is restarted at another node: a link that drops
 * everything still looks open.
 */
const silentReadsMax = 10;

const neverAborted = new AbortController().signal;

/** Follows the map until the node exits. */
export async function followMap(env: Env, options: FollowOptions): Promise<never> {
  const { core, client, reconnection, seen } = options;
  /** The core's last revision that was received; undefined if the whole map must be read. */
  let revision: number | undefined;
  for (let turn = env.random.integer(0, core.length - 1); ; turn++) {
    const watch = watchClient(envTo(env, core[turn % core.length]!), {
      match: 'prefix',
      key: partitionPrefix,
    });
    try {
      revision ??= await readAll(env, client, seen);
      for await (const reached of changesAfter(revision, watch, seen)) {
        revision = reached;
        reconnection.reached();
      }
    } catch (thrown) {
      if (!(thrown instanceof SessionError)) throw thrown;
      if (revision !== undefined && thrown.code === 'revision-compacted') {
        // The core has discarded changes that this node has not seen, so start over.
        env.trace('changes-compacted', { revision });
        revision = undefined;
      } else if (revision !== undefined) revision = reconnection.resumeAfter(revision);
      await new Promise<void>((resolve) => env.after(reconnection.delayMs(), resolve));
    } finally {
      watch.close();
    }
  }
}

/** Resolves with the revision of the map. */
async function readAll(env: Env, client: CoreClient, seen: FollowOptions['seen']): Promise<number> {
  const all = (await client.request({ call: 'get-all', key: partitionPrefix })) as AllValues;
  env.trace('map-read', { revision: all.revision });
  seen(all.values.map(([key, text]) => partitionOf(key, text)));
  return all.revision;
}

/** Yields the revisions reached; ends after a long silence of the watch. */
async function* changesAfter(
  revision: number,
  watch: WatchClient,
  seen: FollowOptions['seen'],
): AsyncGenerator<number> {
  let reached = revision;
  for (let silent = 0; silent < silentReadsMax; silent++) {
    const events = await watch.read(reached + 1, neverAborted);
    if (events.length === 0) continue;
    silent = 0;
    seen(events.map(([, key, text]) => partitionOf(key, text)));
    reached = events.at(-1)![0];
    yield reached;
  }
}

const partitionOf = (key: string, text: unknown): Assigned =>
  readAssigned(key.slice(partitionPrefix.length), String(text));
