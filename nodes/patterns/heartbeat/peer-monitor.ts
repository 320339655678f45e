/**
 * Every node monitors every other: it sends heartbeats to all, and suspects peers whose heartbeats
 * stop.
 *
 * Silence is measured in time during which this node was running, not by its clock alone:
 *   n1 is suspended for 3 s and resumes. By its clock no heartbeat has arrived for 3 s;
 *   it would suspect all others, although n1 itself was the slow node.
 * So each interval between two of its own heartbeats counts as two intervals at most, however long
 * it took. Source: Lifeguard solves the same problem in SWIM (Dadgar et al. 2017).
 *
 * The first heartbeat may take longer than the timeout:
 *   n1 restarts while its peers back off from failed connection attempts. They send nothing until
 *   they have reconnected, so n1 would suspect all of them.
 * So a peer is not suspected before it has had time to connect and send one heartbeat.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Env, MonotonicTimeMs } from '../../sdk/env.ts';
import type { SuspicionPolicy } from './failure-detector.ts';
import { sendHeartbeats } from './heartbeat.ts';

export interface PeerMonitor {
  /** A heartbeat of this peer arrived. */
  receive(peer: NodeId): void;
  suspected(): readonly NodeId[];
}

export interface PeerMonitorOptions {
  readonly peers: readonly NodeId[];
  readonly intervalMs: number;
  /** How long a live peer may take to connect to this node after it starts. */
  readonly connectMsMax: number;
  /** A policy for one peer, which measures time with this clock. */
  readonly suspicion: (clock: Pick<Env, 'monotonicNow'>) => SuspicionPolicy;
  readonly send: (to: NodeId) => void;
}

export type PeerMonitorEnv = Pick<
  Env,
  'after' | 'monotonicNow' | 'wallNow' | 'trace' | 'files' | 'log'
>;

export type MakePeerMonitor = typeof peerMonitor;

/** The clock that a monitor measures silence with. */
export interface SilenceClock extends Pick<Env, 'monotonicNow'> {
  /** Called at each heartbeat that this node sends. */
  tick(): void;
}

interface PeerState {
  readonly policy: SuspicionPolicy;
  receivedAt: number;
  /** Shorter silences are never suspicious, whatever the policy says. */
  graceMs: number;
  isSuspected: boolean;
}

export const peerMonitor = (env: PeerMonitorEnv, options: PeerMonitorOptions): PeerMonitor =>
  monitorBy(runningTimeClock(env, options.intervalMs), env, options);

/** A monitor that measures silence with this clock. Planted bugs pass a wrong one. */
export function monitorBy(
  clock: SilenceClock,
  env: PeerMonitorEnv,
  { peers, intervalMs, connectMsMax, suspicion, send }: PeerMonitorOptions,
): PeerMonitor {
  const watched = new Map<NodeId, PeerState>(
    peers.map((peer) => [
      peer,
      {
        policy: suspicion(clock),
        receivedAt: clock.monotonicNow(),
        graceMs: connectMsMax + intervalMs,
        isSuspected: false,
      },
    ]),
  );
  const check = (peer: NodeId, state: PeerState): void => {
    const silenceMs = clock.monotonicNow() - state.receivedAt;
    if (state.isSuspected || silenceMs <= state.graceMs || silenceMs < state.policy.timeoutMs())
      return;
    state.isSuspected = true;
    state.policy.suspected();
    env.trace('node-suspected', { peer });
  };
  sendHeartbeats(env, intervalMs, () => {
    clock.tick();
    for (const [peer, state] of watched) {
      send(peer);
      check(peer, state);
    }
  });
  return {
    receive(peer) {
      const state = watched.get(peer);
      if (state === undefined) return;
      state.receivedAt = clock.monotonicNow();
      state.graceMs = intervalMs;
      state.policy.heartbeat();
      if (state.isSuspected) env.trace('node-trusted', { peer });
      state.isSuspected = false;
    },
    suspected: () => [...watched].filter(([, state]) => state.isSuspected).map(([peer]) => peer),
  };
}

/** The monotonic clock without the time during which this node was suspended. */
export function runningTimeClock(env: Pick<Env, 'monotonicNow'>, intervalMs: number): SilenceClock {
  let livedMs = 0;
  let tickedAt = env.monotonicNow();
  /** The time since the last tick, capped at two intervals: any more was spent suspended. */
  const sinceTick = (): number => Math.min(env.monotonicNow() - tickedAt, 2 * intervalMs);
  return {
    tick() {
      livedMs += sinceTick();
      tickedAt = env.monotonicNow();
    },
    monotonicNow: () => (livedMs + sinceTick()) as MonotonicTimeMs,
  };
}
