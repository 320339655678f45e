/** Monitors the other nodes of the store, and serves clients that ask for the suspected ones. */
import type { NodeId } from '../../src/core/model/ids.ts';
import { reconnectMsMax } from '../kit/channel-limits.ts';
import type { Serve } from '../kit/request-server.ts';
import { fixedTimeout, type SuspicionPolicy } from '../patterns/heartbeat/failure-detector.ts';
import type { PeerMonitor } from '../patterns/heartbeat/peer-monitor.ts';
import { phiAccrual, silenceMsAt } from '../patterns/heartbeat/phi-accrual.ts';
import type { Env } from '../sdk/env.ts';
import type { Alive, StoreCall, SuspectedNodes } from './messages.ts';
import type { Options } from './options.ts';
import type { Parts } from './parts.ts';
import type { Peer } from './peers.ts';

const alive: Alive = { kind: 'alive' };

/** Starts to send heartbeats to all peers, and to receive theirs. */
export function watchPeers(
  env: Env,
  parts: Parts,
  options: Options,
  peers: ReadonlyMap<NodeId, Peer>,
): PeerMonitor {
  const intervalMs = options['peer-heartbeat-ms'];
  const timeoutMs = options['peer-timeout-ms'];
  const random = env.random.fork('peers');
  const suspicion = (clock: Pick<Env, 'monotonicNow'>): SuspicionPolicy =>
    options['suspect-at-phi'] === 0
      ? fixedTimeout(random, { timeoutMsMin: timeoutMs, timeoutMsMax: timeoutMs })
      : phiAccrual(clock, random, {
          suspectAtPhi: options['suspect-at-phi'],
          gapsMax: 100,
          gapMsExpected: intervalMs,
          deviationMsMin: regularGaps(intervalMs).deviationMs,
          extraMsMax: 0,
        });
  return parts.peerMonitor(env, {
    peers: [...peers.keys()],
    intervalMs,
    connectMsMax: reconnectMsMax,
    suspicion,
    send: (to) => void peers.get(to)?.channel.datagram(alive),
  });
}

/** The silence after which a peer with regular heartbeats is suspected. */
export const peerTimeoutMsMin = (options: Options): number =>
  options['suspect-at-phi'] === 0
    ? options['peer-timeout-ms']
    : Math.floor(silenceMsAt(options['suspect-at-phi'], regularGaps(options['peer-heartbeat-ms'])));

const regularGaps = (intervalMs: number) => ({ meanMs: intervalMs, deviationMs: intervalMs / 2 });

/** Serves `suspected-nodes` on this node; `others` handles all other requests. */
export const serveSuspectedNodes =
  (monitor: PeerMonitor, others: Serve<StoreCall>): Serve<StoreCall | SuspectedNodes> =>
  (request, reply) =>
    request.call === 'suspected-nodes'
      ? reply({ ok: true, value: monitor.suspected() })
      : others(request, reply);
