/**
 * The relay is a TCP proxy on the links of a cluster. It reads their protocols, injects the faults
 * that act on single connections, and hosts the statement scheduler of `dsp explore`.
 *
 * It listens where the senders of links connect, and forwards each connection to the link's
 * Toxiproxy. It must come first, because Toxiproxy would turn its resets into orderly closes. It
 * runs in Toxiproxy's network, so the controller calls it through `RelayApi`, in JSON.
 */
import { once } from 'node:events';
import { connect, createServer, type Server } from 'node:net';
import { invoke, type RpcRequest } from '../../core/host/rpc.ts';
import { type HostPair, type Link, linkName } from '../../core/model/ids.ts';
import { seededRandom } from '../../core/random.ts';
import type { Connections } from '../../core/seams/connections.ts';
import type { Errors } from '../../core/seams/errors.ts';
import type { DroppedReplies, Replies } from '../../core/seams/runtime.ts';
import type { LinkStalls } from '../../core/seams/stalls.ts';
import type { Address } from '../../core/seams/system.ts';
import type { Wire } from '../../core/seams/wire.ts';
import { hostClock, trueTimeNow } from '../../core/time.ts';
import { RelayScheduler } from '../../wire/scheduler/relay-scheduler.ts';
import { Activity } from '../../wire/taps/activity.ts';
import { ReplyDropper } from '../../wire/taps/dropper.ts';
import { errorPolicy } from '../../wire/taps/error-policy.ts';
import { holdPolicy } from '../../wire/taps/holds.ts';
import { ExchangeBacklog } from './backlog.ts';
import { DeferredReads } from './deferred-reads.ts';
import { LateMessages } from './late-messages.ts';
import { type Ends, MysqlTls } from './mysql-tls.ts';
import { OwnerStalls } from './owner-stalls.ts';
import { RationedHolds } from './rationed-holds.ts';
import { RelayedConnection, type RelayState } from './relayed-connection.ts';
import { ReplicationStalls } from './replication-stalls.ts';
import type { TlsFailure } from './tls-failures.ts';
import { WriteStalls } from './write-stalls.ts';

/** One port of a link. */
export interface RelayRoute {
  readonly link: Link;
  readonly listen: Address;
  readonly proxy: Address;
  /** What dsp's probes, its own test connections, send on the link, in Base64. */
  readonly probe: string;
  /** Whether to terminate the TLS of MySQL's clients. */
  readonly decrypts?: boolean;
  /** Detected for each connection if absent. */
  readonly protocol?: string | undefined;
}

export interface RelayApi
  extends Connections, Errors, Replies, LinkStalls, Pick<Wire, 'record' | 'hold'> {
  /** Listens for all routes, or rejects and listens for none. `reads` turns protocol reading on. */
  open(routes: readonly RelayRoute[], seed: string, reads: boolean): Promise<void>;
  /** Stops listening for the link, so that new connections are refused, or listens again. */
  setRefused(link: HostPair, isRefused: boolean): Promise<void>;
  /** The relay's clock, which gives the times of lost replies and exchanges. */
  nowNs(): Promise<number>;
  /** Returns and clears what has been recorded since the last call. */
  take(): Promise<ReturnType<ExchangeBacklog['take']>>;
  heal(): Promise<DroppedReplies>;
  tlsFailures(): Promise<readonly TlsFailure[]>;
  /** Calls a method of `StatementScheduler`. */
  scheduler(request: RpcRequest): Promise<unknown>;
}

function stallsOf(state: RelayState, owners: OwnerStalls, writes: WriteStalls): LinkStalls {
  const { replication } = state;
  return {
    stallReplication: async (links) => replication.start(links),
    stalledStreams: async () => replication.count,
    resumeReplication: async () => replication.stop(),
    stallOwners: async (links, leaseMsMax, holdable) => owners.start(links, leaseMsMax, holdable),
    stalledOwners: async () => owners.totals,
    stallWrite: async (stall) => writes.start(stall),
    isWriteStalled: async () => writes.isHolding,
    wasWriteLost: async () => state.wasStalledDataLost === true,
    resumeOwners: async () => [owners, writes].forEach((each) => each.stop()),
  };
}

async function setListening(server: Server, route: RelayRoute, isWanted: boolean): Promise<void> {
  if (server.listening === isWanted) return;
  if (isWanted) await once(server.listen({ ...route.listen, ...listening }), 'listening');
  else server.close();
}

/** Creates a relay in this process. It has no routes until `open`. */
export function createRelay(): RelayApi & Disposable {
  let random = seededRandom('');
  const fraction = (): number => random.fraction();
  const dropper = new ReplyDropper({ nowNs: trueTimeNow, fraction });
  const late = new LateMessages();
  const holds = new RationedHolds();
  const backlog = new ExchangeBacklog();
  const { policy, errors } = errorPolicy({ fraction, lastConnection: () => state.accepted });
  const scheduler = new RelayScheduler(hostClock);
  const replication = new ReplicationStalls();
  const owners = new OwnerStalls({
    now: trueTimeNow,
    after: (delayMs, act) => void setTimeout(act, delayMs).unref(),
  });
  const writes = new WriteStalls(trueTimeNow);
  const activity = new Activity();
  activity.leases.listener = owners;
  const policies = [holds, dropper, policy, scheduler.policy, owners, writes];
  const faults = [late, replication, owners, writes];
  let isLosingReplies = false;
  let isExploring = false;
  const state: RelayState = {
    policies,
    holds,
    deferred: new DeferredReads(),
    mustReadOnArrival: () =>
      isLosingReplies || isExploring || faults.some(({ isActive }) => isActive),
    scheduler,
    late,
    backlog,
    reads: false,
    activity,
    replication,
    gone: new Set(),
    open: new Set(),
    accepted: 0,
    messages: 0,
  };
  const tls = new MysqlTls();
  const servers = new Map<RelayRoute, Server>();
  const close = (): void => servers.forEach((server) => server.close());

  return state.deferred.flushingBefore<RelayApi & Disposable>({
    ...errors,
    async open(routes, seed, reads) {
      state.reads = reads;
      random = seededRandom(seed).fork('lost replies');
      for (const route of routes) servers.set(route, serverFor(route, state, tls));
      try {
        for (const [route, server] of servers) await setListening(server, route, true);
      } catch (error) {
        close();
        throw error;
      }
    },
    async setRefused(link, isRefused) {
      const routes = [...servers.keys()].filter((each) => linkName(each.link) === linkName(link));
      await Promise.all(routes.map((each) => setListening(servers.get(each)!, each, !isRefused)));
    },
    nowNs: async () => trueTimeNow(),
    async record(isOn) {
      if (!isOn) for (const connection of state.open) connection.recordOpen();
      backlog.isRecording = isOn;
    },
    hold: async (share, msMax) => holds.use(holdPolicy(random, share), msMax),
    take: async () => backlog.take(),
    tlsFailures: async () => tls.failures.all,
    scheduler(request) {
      isExploring = true;
      return invoke(scheduler.api, request);
    },
    async lose(links, fault) {
      isLosingReplies = true;
      dropper.start(links, fault);
    },
    lostCount: async () => dropper.count,
    async heal() {
      isLosingReplies = false;
      return dropper.stop();
    },
    delay: async (pairs, delayMs) => late.start(pairs, delayMs),
    lateCount: async () => late.count,
    stopDelaying: async () => late.stop(performance.now()),
    ...stallsOf(state, owners, writes),
    async vanish(node, mode) {
      state.gone.add(node);
      return [...state.open].filter((each) => each.abandon(node, mode)).length;
    },
    async reappear() {
      state.gone.clear();
      return [...state.open].filter((each) => each.reappear()).length;
    },
    messageCount: async () => state.messages,
    activity: async () =>
      state.activity.view([...state.open].flatMap((each) => each.liveTap ?? [])),
    [Symbol.dispose]: close,
  });
}

/** The listen backlog equals Toxiproxy's, so the relay does not limit bursts of connections. */
const listening = { exclusive: true, backlog: 4096 };
const socketOptions = { allowHalfOpen: true, noDelay: true };

function serverFor(
  { link, proxy, probe, decrypts, protocol }: RelayRoute,
  state: RelayState,
  tls: MysqlTls,
): Server {
  const probeBytes = Buffer.from(probe, 'base64');
  const relay = ({ sender, receiver }: Ends): RelayedConnection =>
    new RelayedConnection(link, sender, receiver, probeBytes, state, protocol);
  const server = createServer(socketOptions, (sender) => {
    const ends = { sender, receiver: connect({ ...proxy, ...socketOptions }) };
    if (decrypts) tls.accept(link, ends, (plain, greeting) => relay(plain).readGreeting(greeting));
    else relay(ends);
  });
  // A connection that could not be accepted must not end the others.
  return server.on('error', () => {});
}
