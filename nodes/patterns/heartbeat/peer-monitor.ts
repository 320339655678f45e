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

interface Watched {
  readonly policy: SuspicionPolicy;
  receivedAt: number;
  /** Shorter silences are never suspicious, whatever the policy says. */
  graceMs: number;
  isSuspected: boolean;
}

export const peerMonitor = (env: PeerMonitorEnv, options: PeerMonitorOptions): PeerMonitor =>
  monitorBy(livedTime(env, options.intervalMs), env, options);

export function monitorBy(
  clock: SilenceClock,
  env: PeerMonitorEnv,
  { peers, intervalMs, connectMsMax, suspicion, send }: PeerMonitorOptions,
): PeerMonitor {
  const watched = new Map<NodeId, Watched>(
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
  const check = (peer: NodeId, one: Watched): void => {
    const silenceMs = clock.monotonicNow() - one.receivedAt;
    if (one.isSuspected || silenceMs <= one.graceMs || silenceMs < one.policy.timeoutMs()) return;
    one.isSuspected = true;
    one.policy.suspected();
    env.trace('node-suspected', { peer });
  };
  sendHeartbeats(env, intervalMs, () => {
    clock.tick();
    for (const [peer, one] of watched) {
      send(peer);
      check(peer, one);
    }
  });
  return {
    receive(peer) {
      const one = watched.get(peer);
      if (one === undefined) return;
      one.receivedAt = clock.monotonicNow();
      one.graceMs = intervalMs;
      one.policy.heartbeat();
      if (one.isSuspected) env.trace('node-trusted', { peer });
      one.isSuspected = false;
    },
    suspected: () => [...watched].filter(([, one]) => one.isSuspected).map(([peer]) => peer),
  };
}

/** The monotonic clock without the time during which this node was suspended. */
export function livedTime(env: Pick<Env, 'monotonicNow'>, intervalMs: number): SilenceClock {
  let livedMs = 0;
  let tickedAt = env.monotonicNow();
  const sinceTick = (): number => Math.min(env.monotonicNow() - tickedAt, 2 * intervalMs);
  return {
    tick() {
      livedMs += sinceTick();
      tickedAt = env.monotonicNow();
    },
    monotonicNow: () => (livedMs + sinceTick()) as MonotonicTimeMs,
  };
}
