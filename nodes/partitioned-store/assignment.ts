/**
 * Wires up everything on a data node that concerns the assignment of partitions to nodes. The node
 * follows the map of partitions in the core (the three nodes that run consensus), plans its own
 * share, and moves and splits partitions.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { LamportClock } from '../patterns/lamport-clock/lamport-clock.ts';
import type { Locks } from '../patterns/two-phase-commit/locks.ts';
import type { Env } from '../sdk/env.ts';
import { coreClient } from './core-client.ts';
import { keepCoreLease } from './core-lease.ts';
import { followMap } from './follow-map.ts';
import { coreNodes } from './layout.ts';
import { moving, type Moving, type MovingOptions } from './moving.ts';
import type { Options } from './options.ts';
import { partitionsOf, type Partitions } from './partitions.ts';
import type { Parts } from './parts.ts';
import { planner } from './planner.ts';
import { splitRanges } from './splitting.ts';
import type { Storage } from './storage.ts';

export interface Assignment {
  readonly partitions: Partitions;
  /** Starts to move partitions. `locks` are the key locks of this node's transactions. */
  readonly begin: (locks: Locks, send: MovingOptions['send']) => Pick<Moving, 'receive'> & Leaving;
}

export interface Leaving {
  /** Hands over all partitions; resolves with whether that was done in time. */
  readonly leave: () => Promise<boolean>;
}

export interface AssignmentOptions {
  readonly incarnation: number;
  readonly dataNodes: readonly NodeId[];
  readonly options: Options;
  readonly parts: Parts;
  readonly clock: LamportClock;
  readonly storage: Storage;
  /** Called for a bug in the program. */
  readonly failed: (error: unknown) => void;
}

export function assignment(env: Env, context: AssignmentOptions): Assignment {
  const { incarnation, dataNodes, options, parts, storage, failed } = context;
  const { holdings, log } = storage;
  const core = coreClient(env, coreNodes, env.node);
  const lease = keepCoreLease(env, core, `data/${env.node}.${incarnation}`);
  /** How often each key was used since `splitRanges` last cleared the counts. Only for ranges. */
  const uses = new Map<string, number>();
  const partitions = partitionsOf(env, {
    options,
    holdings,
    lease,
    parts,
    used: options.hasRanges
      ? (key) => void uses.set(key, (uses.get(key) ?? 0) + 1)
      : () => undefined,
  });
  followMap(env, {
    core: coreNodes,
    client: core,
    reconnection: parts.reconnection(env.random.fork('reconnection')),
    seen(updates) {
      // A newer state of a partition goes through the log, which applies it to `holdings.map`.
      for (const partition of updates)
        if (holdings.isNewer(partition)) log.append({ kind: 'assigned', partition }, () => {});
    },
  }).catch(failed);
  return {
    partitions,
    begin(locks, send) {
      if (options.hasRanges) splitRanges(env, { options, parts, storage, core, uses });
      const moves = moving(env, { ...context, partitions, locks, core, lease, send });
      const { leave } = planner(env, { options, dataNodes, holdings, core, lease });
      return {
        receive: moves.receive,
        leave() {
          moves.leave();
          return leave();
        },
      };
    },
  };
}
