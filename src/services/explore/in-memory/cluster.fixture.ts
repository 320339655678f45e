/**
 * A cluster without sockets, on a virtual clock: instances of a service, which are plain functions,
 * reach an in-memory database through the real taps and both halves of the real scheduler.
 */
import type { Reply } from '../../../core/model/explore.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { nsPerMs, sleep } from '../../../core/time.ts';
import { ScheduledChannel } from '../../../wire/scheduler/channel.ts';
import { RelayScheduler } from '../../../wire/scheduler/relay-scheduler.ts';
import { Tap } from '../../../wire/taps/tap.ts';
import { VirtualClock } from '../../../run/interpreter/virtual-clock.fixture.ts';
import type { KillAndRestart } from '../scheduler/pending-kill.ts';
import { openScheduler } from '../scheduler/scheduler.ts';
import type { Scheduler, State } from '../seams.ts';
import { MemoryDatabase, parseReply, queryMessage, startupMessage } from './database.fixture.ts';

/** Sends a statement, and resolves to the selected value. Rejects for an error or a reset. */
export type Query = (sql: string) => Promise<number>;

/** The service's code for one request. It gets a new connection, and may return a status. */
export type Handler = (query: Query) => Promise<number | void>;

export const api1 = 'api-1' as NodeId;
export const api2 = 'api-2' as NodeId;
const db = 'db' as NodeId;
/** The time that data takes between the relay and either end. */
const latencyNs = 0.1 * nsPerMs;

export class MemoryCluster {
  readonly clock = new VirtualClock();
  readonly database = new MemoryDatabase(this.clock);
  readonly state: State = this.database.stateAt(db);
  readonly interruption = new AbortController();
  readonly scheduler: Scheduler;
  readonly #relay = new RelayScheduler(this.clock);
  #connections = 0;
  readonly #processes = new Map<NodeId, AbortController>();
  readonly #mains = new Map<NodeId, (query: Query) => Promise<void>>();

  constructor() {
    const { clock, state, interruption } = this;
    const cluster = { clock, links: { scheduler: this.#relay.api }, topology: { roles: [] } };
    const options = { originNs: 0, signal: interruption.signal, killAndRestart: this.#kill };
    this.scheduler = openScheduler(cluster, state, options);
  }

  /** Runs `main` as the node's process: now, and again after each kill. */
  start(node: NodeId, main: (query: Query) => Promise<void>): void {
    this.#mains.set(node, main);
    void main(this.connect(node));
  }

  /** Ends the node's requests and connections. The code that used them never continues. */
  readonly #kill: KillAndRestart = async (node, onKilled) => {
    const killed = this.#processOf(node);
    this.#processes.delete(node);
    killed.abort();
    await onKilled();
    await this.sleep(50);
    const main = this.#mains.get(node);
    if (main) this.start(node, main);
    return true;
  };

  #processOf(node: NodeId): AbortController {
    if (!this.#processes.has(node)) this.#processes.set(node, new AbortController());
    return this.#processes.get(node)!;
  }

  sleep(ms: number): Promise<void> {
    return sleep(this.clock, ms * nsPerMs);
  }

  /** Serves one request at `node`. A handler that throws gives a 500. */
  async serve(node: NodeId, handler: Handler, timeoutMs: number): Promise<Reply> {
    const timeout = Promise.withResolvers<Reply>();
    const cancel = this.clock.after(timeoutMs * nsPerMs, () =>
      timeout.resolve({ outcome: 'timeout', status: 'no reply' }),
    );
    const handled = handler(this.connect(node)).then(
      (status) => replyWith(status ?? 200),
      () => replyWith(500),
    );
    const { signal } = this.#processOf(node);
    const onKill = () => timeout.resolve({ outcome: 'failed', status: 'no reply' });
    signal.addEventListener('abort', onKill);
    return Promise.race([handled, timeout.promise]).finally(() => {
      cancel();
      signal.removeEventListener('abort', onKill);
    });
  }

  /** Returns a connection that, like a driver's pool, connects again after a reset. */
  connect(node: NodeId): Query {
    let connection: ReturnType<MemoryCluster['openConnection']> | undefined;
    const { signal } = this.#processOf(node);
    const never = new Promise<never>(() => {});
    return async (sql) => {
      if (signal.aborted) return never;
      if (connection === undefined || connection.isClosed()) connection = this.openConnection(node);
      try {
        return await connection.query(sql);
      } finally {
        if (signal.aborted) await never;
      }
    };
  }

  /** Does what the relay does with a pair of sockets. The login takes no time. */
  openConnection(node: NodeId): { query: Query; isClosed: () => boolean } {
    const relay = this.#relay;
    const connection = ++this.#connections;
    const session = this.database.connect();
    let awaited = Promise.withResolvers<Uint8Array>();
    const later = (act: () => void) => void this.clock.after(latencyNs, act);
    const reset = () =>
      later(() => {
        session.close();
        tap.close();
        relay.removeChannel(connection);
        awaited.reject(new Error('connection reset'));
      });
    const tap: Tap = new Tap({
      link: { from: node, to: db },
      connection,
      policies: [relay.policy],
      nowNs: () => this.clock.now(),
      reset,
      ended: (request) => relay.statementEnded(channel, request),
    });
    const channel = new ScheduledChannel(tap, reset);
    relay.addChannel(connection, channel);
    tap.deliver(tap.fromSender(startupMessage));
    tap.fromReceiver(session.greeting);

    const toClient = (reply: Uint8Array) => later(() => awaited.resolve(reply));
    const toServer = async (bytes: Uint8Array) => {
      await sleep(this.clock, latencyNs);
      const reply = await session.run(bytes);
      later(() => relay.fromReceiver(channel, reply, toClient));
    };
    const query: Query = async (sql) => {
      const bytes = queryMessage(sql);
      awaited = Promise.withResolvers();
      later(() =>
        relay.fromSender(channel, bytes, (chunk) => {
          if (tap.deliver(chunk)) void toServer(chunk.edited ?? bytes);
        }),
      );
      return parseReply(await awaited.promise);
    };
    return { query, isClosed: () => tap.isBroken };
  }
}

function replyWith(status: number): Reply {
  const outcome = status < 400 ? 'accepted' : status < 500 ? 'refused' : 'failed';
  return { outcome, status: String(status) };
}
