/**
 * A node of the replicated log, built from its parts.
 *
 *   client ── gateway ── service ── replica ── update queue ── write-ahead log
 *                │                     │
 *                └──── channels to the other members
 *
 * A request enters at the gateway and goes to the service of the leader, which may be another node.
 * Committed entries are applied to the key-value store, through the idempotent receiver, and the
 * waiting requests get their replies. The parts come from `nodeParts`, which swaps in a
 * deliberately wrong version for each bug in `settings.bugs`.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { NodeStatus } from '../../src/core/seams/system.ts';
import { serveForwarded } from '../kit/forwarding.ts';
import { gateway } from '../kit/gateway.ts';
import { exitAfterError } from '../kit/give-up.ts';
import { leaderService } from '../kit/leader-service.ts';
import { listenOnNodePort } from '../kit/listen.ts';
import { replicatedState } from '../kit/replicated-state.ts';
import { okReply, type ClientReply, type ClientRequest } from '../kit/requests.ts';
import { startDemoNode } from '../kit/start-node.ts';
import type { GenerationClock } from '../patterns/generation-clock/generation-clock.ts';
import { Replica } from '../patterns/leader-and-followers/leader-and-followers.ts';
import type { Revocation } from '../patterns/lease/lease-table.ts';
import { requestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';
import type { UpdateQueueOptions } from '../patterns/singular-update-queue/singular-update-queue.ts';
import { tracedQueue } from '../patterns/singular-update-queue/traced-queue.ts';
import type { Env } from '../sdk/env.ts';
import type { NodeProgram, NodeSettings } from '../sdk/program.ts';
import { storeConnections } from './connections.ts';
import { heldBy } from './held.ts';
import { keyValueStore } from './key-value.ts';
import { localReads } from './local-reads.ts';
import { performLeaseCalls, revocationRequestOf } from './lease-calls.ts';
import type { AllValues, Change, Command, Read } from './messages.ts';
import { readOptions, type Options } from './options.ts';
import { nodeParts, type Parts } from './parts.ts';
import { serveSuspectedNodes, watchPeers } from './peer-watch.ts';
import { appendPipelines, connectPeers, receivePeers } from './peers.ts';
import { stateMachine, type StateMachine } from './state-machine.ts';
import { openStorage } from './storage.ts';
import { replicaLimits, replicaTiming, suspicion } from './tuning.ts';
import { tracedReceiver } from '../patterns/idempotent-receiver/traced-receiver.ts';

/** The node program. It refuses to start from a damaged disk. */
export const replicatedLogNode: NodeProgram = (env, settings) =>
  startDemoNode(env, (incarnation) => start(env, settings, incarnation));

/**
 * `incarnation` counts the starts of this node on its disk. Callbacks refer to `replica` and
 * `clients` before their declaration, because the parts depend on each other.
 */
async function start(env: Env, settings: NodeSettings, incarnation: number): Promise<void> {
  const options = readOptions(settings.options);
  const parts = nodeParts.with(settings.bugs);
  const storage = await openStorage(env, parts, options);
  const others = settings.members.filter((id) => id !== env.node);
  const quorum = parts.quorum(settings.members);
  const state = stateOf(env, parts, options, (revocation) =>
    clients.receive(revocationRequestOf(revocation), () => {}),
  );
  const machine = stateMachine(env, parts, options, storage, {
    state: state.replicated,
    quorumSize: quorum.size,
    apply(entry) {
      const reply = state.store.apply(entry);
      if (reply === undefined || entry.command.call === 'no-op') return;
      const { index, command: request } = entry;
      state.proposals.complete(parts.correlation({ index, request }), reply);
      clients.receiveReply(request, reply);
    },
    reached: (mark) => state.followerReads.applied(mark),
    failed: (error) => exitAfterError(env, error),
  });
  const peers = connectPeers(env, others, {
    incarnation,
    options,
    parts,
    connected: (to) => replica.leader === to && clients.leaderReached(),
    lost: (to) => replica.streamLost(to),
  });
  const replica: Replica<Command> = new Replica(
    {
      env,
      others,
      quorum,
      generations: storage.generations,
      ...machine,
      ...protocolOf(env, parts, options),
      send: (to, message, delivery) => peers.get(to)?.channel[delivery](message) ?? false,
    },
    {
      leaderChanged(leader) {
        state.leases.leads(leader === env.node);
        clients.leaderReached();
      },
      failed: (error) => exitAfterError(env, error),
    },
  );
  const service = serviceOf(env, parts, replica, { ...state, ...machine });
  const clients = gateway({
    env,
    leader: () => replica.leader,
    service,
    waiting: state.waiting,
    forwarder: (leader) => peers.get(leader)!.forwarder,
  });
  const monitor = watchPeers(env, parts, options, peers);
  const reads = localReads(env, options, { ...state, ...machine, otherwise: clients.receive });
  const serve = serveSuspectedNodes(monitor, reads);
  const receiver = receivePeers(env, (from, message) => {
    if (message.kind === 'alive') monitor.receive(from);
    else if (message.kind === 'forward')
      serveForwarded(service, message, (reply) => peers.get(from)?.channel.stream(reply));
    else if (message.kind === 'forwarded') peers.get(from)?.forwarder.receive(message);
    else replica.receive(from, message);
  });
  const connections = storeConnections({ ...state, others, receiver, serve });
  await listenOnNodePort(env, incarnation, {
    status: () => ({
      ...statusOf(env.node, replica, storage.generations),
      highWaterMark: machine.committed.mark,
      held: heldBy(options, { ...state, ...storage, ...connections, others }),
    }),
    accept: connections.accept,
  });
}

const statusOf = (
  node: NodeId,
  { role, leader }: Replica<Command>,
  { current: generation }: GenerationClock,
): NodeStatus => ({ node, role, leader, generation });

/** The settings for elections and replication. */
const protocolOf = (env: Env, parts: Parts, options: Options) => ({
  updateQueue: (queue: UpdateQueueOptions) => tracedQueue(env, parts.updateQueue, queue),
  voting: parts.voting(),
  leadership: parts.leadership,
  elections: parts.elections,
  following: parts.following,
  reconcile: parts.reconcile,
  noOp: { call: 'no-op' } as const,
  suspicion: suspicion(env, options),
  timing: replicaTiming(options),
  limits: replicaLimits(options),
  pipelineTo: appendPipelines(env, parts, options),
});

/** The leader's handling of requests: it serves reads from the store, and proposes changes. */
const serviceOf = (
  env: Env,
  { correlation }: Parts,
  replica: Replica<Command>,
  {
    store,
    stateWatch,
    proposals,
    committed,
  }: Pick<ReturnType<typeof stateOf>, 'store' | 'stateWatch' | 'proposals'> &
    Pick<StateMachine, 'committed'>,
) => {
  const valueOf = (request: ClientRequest<Read>): unknown => {
    if (request.call === 'newest-entry') return committed.mark;
    if (request.call === 'get') return store.get(request.key);
    return { revision: stateWatch.newest(), values: store.getAll(request.key) } satisfies AllValues;
  };
  return leaderService<Read, Change>({
    env,
    replica,
    proposals,
    correlation,
    isRead: (request) =>
      request.call === 'get' || request.call === 'get-all' || request.call === 'newest-entry',
    read: (request) => ({ ok: true, value: valueOf(request) }),
    repliedTo: (request) => store.replyTo(request),
  });
};

/** A node's memory: the replicated state, and the requests that wait for it. */
function stateOf(
  env: Env,
  parts: Parts,
  options: Options,
  revoke: (revocation: Revocation) => void,
) {
  const durationMs = options['lease-duration-ms'];
  const leaseLimits = { durationMs, leasesMax: options['leases-max'] };
  const leases = parts.leases(env, { durationMs, revoke });
  const lists = {
    expiryMs: options['request-expiry-ms'],
    sizeMax: options['waiting-requests-max'],
    done: okReply,
  };
  const replies = parts.idempotentReceiver<ClientReply>({
    keptForEntries: options['reply-kept-for-entries'],
    forgotten: { ok: false, code: 'reply-forgotten' },
  });
  const fencing = parts.fencing();
  const proposals = parts.requestWaitingList<string, ClientReply>(env, lists);
  const waiting = requestWaitingList<string, ClientReply>(env, lists);
  const stateWatch = parts.stateWatch(env, { eventsMax: options['watch-events-max'] });
  const store = keyValueStore(
    tracedReceiver(env, replies),
    performLeaseCalls(leases, fencing, leaseLimits),
    (event) => stateWatch.changed(event),
  );
  return {
    store,
    replies,
    leases,
    stateWatch,
    visible: parts.visibleState(env),
    followerReads: parts.followerReads(env, {
      expiryMs: lists.expiryMs,
      waitingMax: lists.sizeMax,
    }),
    /** Everything that the log's commands produce: a snapshot includes every part of it. */
    replicated: replicatedState({ values: store, replies, leases, fencing, changes: stateWatch }),
    /** On the leader: changes that wait for a quorum. */
    proposals,
    /** Requests of this node's clients that wait for the leader. */
    waiting,
  };
}
