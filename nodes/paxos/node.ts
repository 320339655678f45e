/**
 * A node of the system `paxos`: registers over a log that is decided slot by slot.
 *
 * A client's request enters at the gateway and goes to the leader, which may be another node. The
 * leader proposes changes for slots of the log, and serves reads from its state.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import { acceptedConnections } from '../kit/accepted-connections.ts';
import { receiverLimits } from '../kit/channel-limits.ts';
import { longestTimeoutMs } from '../kit/election-timeout.ts';
import { serveForwarded } from '../kit/forwarding.ts';
import { gateway } from '../kit/gateway.ts';
import { exitAfterError } from '../kit/give-up.ts';
import { leaderService } from '../kit/leader-service.ts';
import { listenOnNodePort } from '../kit/listen.ts';
import { replicatedState } from '../kit/replicated-state.ts';
import { okReply, type ClientReply } from '../kit/requests.ts';
import { startDemoNode } from '../kit/start-node.ts';
import {
  correlationId,
  idempotentReceiver,
} from '../patterns/idempotent-receiver/idempotent-receiver.ts';
import { catchingUp } from '../patterns/paxos/catching-up.ts';
import type { PaxosMessage, SlotValue } from '../patterns/paxos/messages.ts';
import { PaxosLog } from '../patterns/paxos/paxos.ts';
import { quorum } from '../patterns/quorum/quorum.ts';
import { correlation } from '../patterns/request-waiting-list/correlation.ts';
import { requestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';
import { channelReceiver } from '../patterns/single-socket-channel/receiver.ts';
import type { Env } from '../sdk/env.ts';
import type { NodeProgram, NodeSettings } from '../sdk/program.ts';
import { heldBy } from './held.ts';
import { readOptions, type Options } from './options.ts';
import { nodeParts, type Parts } from './parts.ts';
import { connectPeers, type PeerMessage } from './peers.ts';
import {
  readCall,
  registerStore,
  type Change,
  type Command,
  type Get,
  type RegisterCall,
} from './registers.ts';
import { commandNameOf, openStorage } from './storage.ts';

/** The node program. It refuses to start from a damaged disk. */
export const paxosNode: NodeProgram = (env, settings) =>
  startDemoNode(env, (incarnation) => start(env, settings, incarnation));

async function start(env: Env, settings: NodeSettings, incarnation: number): Promise<void> {
  const options = readOptions(settings.options);
  const parts = nodeParts.with(settings.bugs);
  const others = settings.members.filter((id) => id !== env.node);
  const state = stateOf(env, options);
  const failed = (error: unknown): void => exitAfterError(env, error);
  const storage = await openStorage(env, parts, options, { ...state, failed });
  const peers = connectPeers(env, others, {
    incarnation,
    replyMsMax: options['request-expiry-ms'],
    connected: (to) => log.leader === to && clients.leaderReached(),
  });
  const send = (to: NodeId, message: PaxosMessage<Command>): void =>
    void peers.get(to)?.channel.datagram(message);
  const log = new PaxosLog<Command>(
    {
      env,
      others,
      ...protocolOf(env, parts, options, settings.members),
      ...storage,
      catchingUp: catchingUp<Command>(env, {
        ...storage,
        state: state.replicated,
        replyMsMax: options['election-timeout-ms-max'],
        send,
      }),
      send,
    },
    { leaderChanged: () => clients.leaderReached(), failed },
  );
  const service = serviceOf(env, log, state);
  const clients = gateway<RegisterCall>({
    env,
    leader: () => log.leader,
    service,
    waiting: state.waiting,
    forwarder: (leader) => peers.get(leader)!.forwarder,
  });
  const receiver = channelReceiver<PeerMessage>(env, receiverLimits, (from, message) => {
    if (message.kind === 'forward')
      serveForwarded(service, message, (reply) => peers.get(from)?.channel.stream(reply));
    else if (message.kind === 'forwarded') peers.get(from)?.forwarder.receive(message);
    else log.receive(from, message);
  });
  const { accept, fromPeers } = acceptedConnections({
    others,
    receiver,
    readCall,
    serve: clients.receive,
  });
  await listenOnNodePort(env, incarnation, {
    status: () => ({
      node: env.node,
      role: log.role,
      leader: log.leader,
      generation: log.ballot,
      held: heldBy(options, { ...state, ...storage, fromPeers, others }),
    }),
    accept,
  });
}

/** The settings of the agreement protocol. */
const protocolOf = (env: Env, parts: Parts, options: Options, members: readonly NodeId[]) => ({
  quorum: quorum(members),
  nextBallot: parts.ballots(members, env.node),
  proposer: parts.proposer(),
  noOp: { call: 'no-op' } as const,
  nameOf: commandNameOf,
  heartbeatMs: options['heartbeat-ms'],
  election: {
    timeoutMsMin: options['election-timeout-ms-min'],
    timeoutMsMax: longestTimeoutMs(options),
  },
  queuedRequestsMax: options['queued-requests-max'],
});

const serviceOf = (env: Env, replica: PaxosLog<Command>, state: ReturnType<typeof stateOf>) =>
  leaderService<Get, Change>({
    env,
    replica,
    proposals: state.proposals,
    correlation,
    isRead: (request) => request.call === 'get',
    read: ({ key }) => ({ ok: true, value: state.registers.get(key) }),
    repliedTo: (request) => state.replies.replyTo(request),
  });

/** A node's memory: the replicated state, and the requests that wait for it. */
function stateOf(env: Env, options: Options) {
  const lists = {
    expiryMs: options['request-expiry-ms'],
    sizeMax: options['waiting-requests-max'],
    done: okReply,
  };
  const values = registerStore();
  const replies = idempotentReceiver<ClientReply>({
    keptForEntries: options['reply-kept-for-slots'],
    forgotten: { ok: false, code: 'reply-forgotten' },
  });
  /** On the leader: changes that wait until they are chosen. */
  const proposals = requestWaitingList<string, ClientReply>(env, lists);
  /** Requests of this node's clients that wait for the leader. */
  const waiting = requestWaitingList<string, ClientReply>(env, lists);
  return {
    registers: values,
    replies,
    proposals,
    waiting,
    replicated: replicatedState({ values, replies }),
    apply({ slot: index, command: request }: SlotValue<Command>): void {
      if (request.call === 'no-op') return;
      const reply = replies.receive(index, request, () => values.execute(request));
      proposals.complete(correlation({ index, request }), reply);
      waiting.complete(correlationId(request), reply);
    },
  };
}
