/**
 * A gossiping node, built from its parts.
 *
 *   client ── store ── own entries ── write-ahead log
 *               │           │
 *             entries of all nodes ── gossip ──┐
 *                                              ├── peers
 *             membership ─────────── probing ──┘
 *
 * Everything happens in rounds of the same length; nothing else depends on a clock. The parts come
 * from `nodeParts`, which swaps in a deliberately wrong version for each bug in `settings.bugs`.
 */
import type { NodeStatus } from '../../src/core/seams/system.ts';
import { acceptedConnections } from '../kit/accepted-connections.ts';
import { receiverLimits } from '../kit/channel-limits.ts';
import { exitAfterError } from '../kit/give-up.ts';
import { listenOnNodePort } from '../kit/listen.ts';
import { logEntriesMax } from '../kit/log-bound.ts';
import type { Serve } from '../kit/request-server.ts';
import { okReply } from '../kit/requests.ts';
import { startDemoNode } from '../kit/start-node.ts';
import { gossipDissemination } from '../patterns/gossip-dissemination/gossip-dissemination.ts';
import { incarnationOfStart } from '../patterns/gossip-dissemination/member.ts';
import { membershipView, type Membership } from '../patterns/gossip-dissemination/membership.ts';
import { probing } from '../patterns/gossip-dissemination/probing.ts';
import { tracedEntries, tracedGossip } from '../patterns/gossip-dissemination/traced-gossip.ts';
import { sendHeartbeats } from '../patterns/heartbeat/heartbeat.ts';
import { channelReceiver } from '../patterns/single-socket-channel/receiver.ts';
import type { Env } from '../sdk/env.ts';
import type { NodeProgram, NodeSettings } from '../sdk/program.ts';
import { readCall, type GossipCall } from './calls.ts';
import { readOptions } from './options.ts';
import { openOwnEntries } from './own-entries.ts';
import { nodeParts } from './parts.ts';
import { connectPeers, type PeerMessage } from './peers.ts';
import { gossipStore } from './store.ts';

/** The node program. It refuses to start from a damaged disk. */
export const gossipNode: NodeProgram = (env, settings) =>
  startDemoNode(env, (incarnation) => start(env, settings, incarnation));

/** `incarnation` counts the starts of this node on its disk. */
async function start(env: Env, settings: NodeSettings, incarnation: number): Promise<void> {
  const options = readOptions(settings.options);
  const parts = nodeParts.with(settings.bugs);
  const entries = tracedEntries(env, parts.versionedEntries());
  const ownEntries = await openOwnEntries(env, parts, options, entries, (error) =>
    exitAfterError(env, error),
  );
  const members = membershipView(env, {
    nodes: settings.members,
    incarnation: incarnationOfStart(incarnation),
    suspicionRounds: options['suspicion-rounds'],
  });
  const others = settings.members.filter((id) => id !== env.node);
  const send = connectPeers(env, others, incarnation);
  const probes = probing({
    node: env.node,
    random: env.random.fork('probes'),
    helpers: options['probe-helpers'],
    membership: members,
    send,
  });
  const gossiper = tracedGossip(env, options['fan-out'], send, (countingSend) =>
    gossipDissemination(env, {
      membership: members,
      entries,
      partners: parts.partners(env.random.fork('partners'), options['fan-out']),
      entriesMax: options['update-entries-max'],
      send: countingSend,
    }),
  );
  sendHeartbeats(env, options['round-ms'], () => {
    members.nextRound();
    probes.nextRound();
    gossiper.nextRound();
  });

  const store = gossipStore(env, entries);
  const serve: Serve<GossipCall> = (request, reply) => {
    if (request.call === 'members') reply({ ok: true, value: presentNodes(members) });
    else if (request.call === 'suspected-nodes') reply({ ok: true, value: goneNodes(members) });
    else if (request.call === 'leave-cluster') {
      members.leave();
      // Reply once the node has had time to gossip its departure to some others.
      env.after(leaveRounds * options['round-ms'], () => reply(okReply));
    } else store(ownEntries, request, reply);
  };
  const receiver = channelReceiver<PeerMessage>(env, receiverLimits, (from, message) => {
    if (message.kind === 'digest' || message.kind === 'news') gossiper.receive(from, message);
    else probes.receive(from, message);
  });
  const { accept, fromPeers } = acceptedConnections({ others, receiver, readCall, serve });
  // The node reports these sizes with their limits for an idle node, so that leaks show.
  const held = () => ({
    'connections from peers': { count: fromPeers.count(), max: others.length },
    'log entries': { count: ownEntries.log.size, max: logEntriesMax(options, 0) },
  });
  await listenOnNodePort(env, incarnation, {
    status: () => ({ ...statusOf(env, members), held: held() }),
    accept,
  });
}

/** For how many rounds a leaving node continues to gossip. */
const leaveRounds = 3;

const isGone = ({ state }: Membership['members'][number]): boolean =>
  state === 'dead' || state === 'left';
const goneNodes = ({ members }: Membership) => members.filter(isGone).map(({ node }) => node);
const presentNodes = ({ members }: Membership) =>
  members.filter((each) => !isGone(each)).map(({ node }) => node);

/**
 * There is no leader or term, so `generation` carries the number of members that this node has had
 * news of (their incarnation is above 0) and does not consider gone. `system.ts` waits until that
 * is all nodes.
 */
const statusOf = ({ node }: Pick<Env, 'node'>, { members }: Membership): NodeStatus => ({
  node,
  role: 'member',
  leader: undefined,
  generation: members.filter((each) => each.incarnation > 0 && !isGone(each)).length,
});
