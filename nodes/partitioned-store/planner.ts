/**
 * Plans which node owns which partition, and writes the plans into the map of partitions in the
 * core (the three nodes that run consensus). There is no central planner: a node plans its own
 * share when it joins and when it leaves. So no node has to know which nodes are alive: a dead one
 * requests nothing.
 *
 * A node holds the core's lease `assigner` while it writes, so that nodes take turns. The lease may
 * expire meanwhile, so two nodes may still plan at the same time. That does no harm: each change is
 * a compare-and-set of a state that the node has seen.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { Reassignment } from '../patterns/fixed-partitions/assigned.ts';
import { holders, movesToJoin, movesToLeave } from '../patterns/fixed-partitions/planning.ts';
import type { GrantedLease } from '../patterns/lease/lease-holder.ts';
import { logIndex } from '../patterns/write-ahead-log/entry.ts';
import type { Env } from '../sdk/env.ts';
import type { CoreClient } from './core-client.ts';
import { ignoreSessionError, type CoreLease } from './core-lease.ts';
import type { Holdings } from './holdings.ts';
import type { Options } from './options.ts';
import { firstStarts } from './positions.ts';

export interface Planner {
  /** Hands over all partitions; resolves with whether that was done in time. */
  readonly leave: () => Promise<boolean>;
}

export interface PlannerOptions {
  readonly options: Options;
  /** The nodes that the partitions are dealt to at first. */
  readonly dataNodes: readonly NodeId[];
  readonly holdings: Pick<Holdings, 'map'>;
  readonly core: CoreClient;
  /** This node's own lease in the core, not `assigner`. Without it the node plans nothing. */
  readonly lease: Pick<CoreLease, 'isHeld'>;
}

const planEveryMs = 200;
const leaveMsMax = 10_000;
const assigner = 'assigner';

export function planner(
  env: Env,
  { options, dataNodes, holdings, core, lease }: PlannerOptions,
): Planner {
  let isLeaving = false;

  /** Requests the moves under the lease `assigner`. `onGranted` is called once that is held. */
  const reassign = async (
    moves: readonly Reassignment[],
    onGranted: () => void = () => {},
  ): Promise<void> => {
    if (moves.length === 0 || !lease.isHeld) return;
    const granted = await core.request({ call: 'acquire-lease', key: assigner });
    if (granted === false) return;
    onGranted();
    try {
      await Promise.all(moves.map(core.reassign));
    } finally {
      const token = logIndex((granted as GrantedLease).token);
      await core.request({ call: 'release-lease', key: assigner, token });
    }
  };
  /** Creates the partitions of a new store, round-robin. `change: 0` means "does not exist yet". */
  const firstMap = (): readonly Reassignment[] =>
    firstStarts(options).map((start, number) => ({
      from: { start, change: 0 },
      owner: dataNodes[number % dataNodes.length]!,
    }));
  /** Creates the map if it is incomplete; otherwise requests this node's share, if it lacks any. */
  const join = (): Promise<void> => {
    const { map } = holdings;
    if (map.length < options.partitions) return reassign(firstMap());
    const moves = movesToJoin(map, env.node);
    const nodes = new Set([...holders(map), env.node]).size;
    return reassign(moves, () =>
      env.trace('join-planned', { moves: moves.length, partitions: map.length, nodes }),
    );
  };
  /** Waits for a random time between half of `ms` and `ms`. */
  const pause = (ms: number): Promise<void> =>
    new Promise((resolve) => env.after(env.random.integer(Math.ceil(ms / 2), ms), resolve));
  const repeatUntilLeaving = async (ms: number, plan: () => Promise<void>): Promise<void> => {
    if (isLeaving) return;
    await plan().catch(ignoreSessionError);
    await pause(ms);
    void repeatUntilLeaving(ms, plan);
  };
  /** For `move-every-ms`: gives a random partition of this node to another node. */
  const moveOne = (): Promise<void> => {
    const moves = movesToLeave(holdings.map, env.node, env.random.integer(0, dataNodes.length));
    return reassign(moves.length === 0 ? [] : [env.random.pick(moves)]);
  };

  void repeatUntilLeaving(planEveryMs, join);
  if (options['move-every-ms'] > 0) void repeatUntilLeaving(options['move-every-ms'], moveOne);
  return {
    async leave() {
      isLeaving = true;
      const end = env.monotonicNow() + leaveMsMax;
      // `turn` is the index of the first receiver, so each attempt deals the partitions
      // differently.
      for (let turn = 0; env.monotonicNow() < end; turn++) {
        if (!holdings.map.some(({ owner }) => owner === env.node)) return true;
        await reassign(movesToLeave(holdings.map, env.node, turn)).catch(ignoreSessionError);
        await pause(planEveryMs / 4);
      }
      return false;
    },
  };
}
