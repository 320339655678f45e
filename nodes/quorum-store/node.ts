/**
 * A node of the quorum store: every node serves any client, and there is no leader.
 *
 *   client ── service ── quorum's phases ── replicas ─┬─ this node's own replica ── log on disk
 *                                                     └─ channels to the other members
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import { acceptedConnections } from '../kit/accepted-connections.ts';
import { channelLimits, receiverLimits } from '../kit/channel-limits.ts';
import { exitAfterError } from '../kit/give-up.ts';
import { listenOnNodePort } from '../kit/listen.ts';
import { logEntriesMax } from '../kit/log-bound.ts';
import { startDemoNode } from '../kit/start-node.ts';
import { tracedClock } from '../patterns/lamport-clock/traced-clock.ts';
import { requestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';
import { channelReceiver } from '../patterns/single-socket-channel/receiver.ts';
import { singleSocketChannel } from '../patterns/single-socket-channel/single-socket-channel.ts';
import type { Env } from '../sdk/env.ts';
import type { NodeProgram, NodeSettings } from '../sdk/program.ts';
import { antiEntropy } from './anti-entropy.ts';
import {
  readCall,
  type ReplicaReply,
  type AntiEntropyMessage,
  type PeerMessage,
} from './messages.ts';
import { readOptions, type Options } from './options.ts';
import { nodeParts } from './parts.ts';
import { openReplica } from './replica.ts';
import { askedReplicas } from './replicas.ts';
import { serveClients } from './service.ts';
import { versionsWith } from './versions.ts';

/** The node program. It refuses to start from a damaged disk. */
export const quorumStoreNode: NodeProgram = (env, settings) =>
  startDemoNode(env, (incarnation) => start(env, settings, incarnation));

/**
 * The most entries that the log may have on an idle node. It allows for a full queue of requests,
 * which may arrive while a snapshot is written, and then stays in the log until the next one.
 */
const logMax = (options: Options): number =>
  logEntriesMax(options, 0) + options['waiting-requests-max'];

const withoutLeader = { role: 'member', leader: undefined, generation: 0 } as const;

async function start(env: Env, settings: NodeSettings, incarnation: number): Promise<void> {
  const { members } = settings;
  const options = readOptions(settings.options);
  const parts = nodeParts.with(settings.bugs);
  const failed = (error: unknown): void => exitAfterError(env, error);
  const versionsOf = versionsWith(parts.versionVectors(env));
  const replica = await openReplica(env, options, versionsOf, failed);
  const clock = tracedClock(env, await parts.openLamportClock(env));
  const waiting = requestWaitingList<number, readonly ReplicaReply[]>(env, {
    expiryMs: options['quorum-timeout-ms'],
    sizeMax: options['waiting-requests-max'],
    done: [],
  });

  const send = (to: NodeId, message: PeerMessage): void => {
    if (to === env.node) receive(to, message);
    else channels.get(to)?.datagram(message);
  };
  /** Advances the Lamport clock past the message's time, and only then handles the message. */
  const receive = (from: NodeId, message: PeerMessage): void =>
    void clock.receive(message.time).then(() => receiveInOrder(from, message), failed);
  const receiveInOrder = (from: NodeId, message: PeerMessage): void => {
    const reply = (state?: unknown): void =>
      send(from, { kind: 'answer', to: message.time, state, time: clock.now });
    if (message.kind === 'answer') replicas.receive(from, message);
    else if (message.kind === 'ask') reply(replica.get(message.name));
    else if (message.kind === 'merge') replica.merge(message.name, message.state, reply);
    else comparing.receive(from, message);
  };
  const replicas = askedReplicas({ members, clock, waiting, send });

  const others = members.filter((id) => id !== env.node);
  const compare = (to: NodeId, message: AntiEntropyMessage) =>
    send(to, { ...message, time: clock.now });
  const comparing = antiEntropy(env, { others, replica, versionsOf, send: compare });
  if (options.versions === 'vector') comparing.start(options['anti-entropy-ms']);
  const channels = new Map(
    others.map((to) => [
      to,
      singleSocketChannel<PeerMessage>(env, to, incarnation, channelLimits, {
        opened: () => replicas.connected(to),
        lost: () => {},
      }),
    ]),
  );
  const { accept, fromPeers } = acceptedConnections({
    others,
    receiver: channelReceiver<PeerMessage>(env, receiverLimits, receive),
    readCall,
    serve: serveClients({
      env,
      members,
      options,
      parts,
      clock,
      own: replica,
      replicas,
      versionsOf,
      failed,
    }),
  });
  // The node reports these sizes with their limits for an idle node, so that leaks show.
  const held = () => ({
    'questions to replicas': { count: waiting.size(), max: 0 },
    'connections from peers': { count: fromPeers.count(), max: others.length },
    'log entries': { count: replica.log.size, max: logMax(options) },
  });
  await listenOnNodePort(env, incarnation, {
    status: () => ({ ...withoutLeader, node: env.node, held: held() }),
    accept,
  });
}
