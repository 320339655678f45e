/**
 * Plans which node owns which partition. There is no central planner: a node plans its own share
 * when it joins and when it leaves, and holds the core's lease `assigner` meanwhile.
 *
 * So no node has to know which nodes are alive: a dead one requests nothing. If two nodes plan at
 * the same time, as they may although one lease exists, no harm is done: each change is a
 * compare-and-set of a state that the node has seen.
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
import { firstStarts } from './places.ts';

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
  const firstMap = (): readonly Reassignment[] =>
    firstStarts(options).map((start, number) => ({
      from: { start, change: 0 },
      owner: dataNodes[number % dataNodes.length]!,
    }));
  const join = (): Promise<void> => {
    const { map } = holdings;
    if (map.length < options.partitions) return reassign(firstMap());
    const moves = movesToJoin(map, env.node);
    const nodes = new Set([...holders(map), env.node]).size;
    return reassign(moves, () =>
      env.trace('join-planned', { moves: moves.length, partitions: map.length, nodes }),
    );
  };
  const pause = (ms: number): Promise<void> =>
    new Promise((resolve) => env.after(env.random.integer(Math.ceil(ms / 2), ms), resolve));
  const every = async (ms: number, plan: () => Promise<void>): Promise<void> => {
    if (isLeaving) return;
    await plan().catch(ignoreSessionError);
    await pause(ms);
    void every(ms, plan);
  };
  const moveOne = (): Promise<void> => {
    const moves = movesToLeave(holdings.map, env.node, env.random.integer(0, dataNodes.length));
    return reassign(moves.length === 0 ? [] : [env.random.pick(moves)]);
  };

  void every(planEveryMs, join);
  if (options['move-every-ms'] > 0) void every(options['move-every-ms'], moveOne);
  return {
    async leave() {
      isLeaving = true;
      const end = env.monotonicNow() + leaveMsMax;
      for (let turn = 0; env.monotonicNow() < end; turn++) {
        if (!holdings.map.some(({ owner }) => owner === env.node)) return true;
        await reassign(movesToLeave(holdings.map, env.node, turn)).catch(ignoreSessionError);
        await pause(planEveryMs / 4);
      }
      return false;
    },
  };
}
