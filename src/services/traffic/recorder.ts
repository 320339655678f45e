/**
 * A reverse proxy on loopback that records. It passes one request at a time, so that the order of
 * the recording is the one in which the service worked.
 *
 * A request may wait for another one: a long poll does, and so does a service that calls itself
 * through the proxy. So a slow request is overtaken after a while, and is recorded when it ends.
 */
import { setMaxListeners } from 'node:events';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { createBrowsableServer } from '../../core/host/http.ts';
import { isReadMethod } from './kept-headers.ts';
import type { TrafficEntry } from './messages.ts';
import { listenOnLoopback } from './proxy/listen.ts';
import {
  type ProxiedCall,
  type HostAndPort,
  passRequest,
  type PassResult,
  passUpgrade,
  type ProxiedService,
  readProxiedCall,
  respondWithText,
} from './proxy/pass-request.ts';
import { Turns } from './proxy/turns.ts';
import { acceptsUpgrade } from './proxy/upgrade-offers.ts';
import { headerBytesMax } from './send.ts';
import { isSocketIoPoll, SkipCounts, type Skipped, skipReasons } from './skipping.ts';

type Forward = () => Promise<TrafficEntry | undefined>;

export interface RecorderOptions {
  readonly upstream: HostAndPort;
  /** Other addresses of the service, such as the one behind its link. Redirects may name them. */
  readonly aliases?: readonly HostAndPort[];
  readonly port?: number | undefined;
  /** Aborts to cut all requests. Disposal alone lets those that have arrived finish. */
  readonly signal: AbortSignal;
  /**
   * Called for each request, and the next one waits until it has resolved. `forward` passes the
   * request on, and resolves to undefined if it is not recorded. It does so for an overtaken
   * request too; when that ends, `record` is called again, and `forward` only returns its entry.
   */
  readonly record: (forward: Forward) => Promise<void>;
  /** How long a request may keep others waiting. */
  readonly patienceMs?: number;
}

export interface TrafficRecorder extends AsyncDisposable {
  readonly url: string;
  /** The requests that were recorded. */
  readonly requestCount: number;
  /** How many of them were overtaken, and so did not run alone. */
  readonly overtakenCount: number;
  readonly skipped: readonly Skipped[];
  /** Aborts with the error that `record` has thrown. Later requests get a 503. */
  readonly failed: AbortSignal;
  /** Waits for the requests that have arrived. Throws the error of `record`, as disposal does. */
  drained(): Promise<void>;
}

const defaultPatienceMs = 3000;
/** An endpoint that was overtaken this often in a row is taken for a long poll. */
const longPollStreak = 2;
/** A long poll gets this share of the patience, because it is open nearly all the time. */
const longPollPatienceShare = 1 / 30;

export async function openRecorder(options: RecorderOptions): Promise<TrafficRecorder> {
  options.signal.throwIfAborted();
  const recorder = new ProxyRecorder(options);
  await recorder.listen();
  return recorder;
}

class ProxyRecorder implements TrafficRecorder {
  url = '';
  requestCount = 0;
  overtakenCount = 0;
  readonly #options: RecorderOptions;
  readonly #service: ProxiedService;
  readonly #turns = new Turns();
  readonly #skipped = new SkipCounts();
  /** How often in a row each endpoint was overtaken. */
  readonly #streaks = new Map<string, number>();
  readonly #closed = new AbortController();
  readonly #failed = new AbortController();
  #servers: readonly Server[] = [];
  #isClosing = false;
  #hasThrown = false;

  constructor(options: RecorderOptions) {
    const { upstream, aliases = [], signal } = options;
    const closed = AbortSignal.any([signal, this.#closed.signal]);
    setMaxListeners(0, closed);
    this.#options = options;
    this.#service = { upstream, ownAddresses: [upstream, ...aliases], closed };
  }

  get skipped(): readonly Skipped[] {
    return this.#skipped.list();
  }

  get failed(): AbortSignal {
    return this.#failed.signal;
  }

  async listen(): Promise<void> {
    const { servers, port } = await listenOnLoopback(() => this.#newServer(), this.#options.port);
    this.#servers = servers;
    this.url = `http://127.0.0.1:${port}`;
  }

  async drained(): Promise<void> {
    await this.#turns.drained();
    if (!this.failed.aborted || this.#hasThrown) return;
    this.#hasThrown = true;
    throw this.failed.reason;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosing = true;
    try {
      await this.drained();
    } finally {
      this.#closed.abort();
      for (const server of this.#servers) server.close().closeAllConnections();
    }
  }

  #newServer(): Server {
    // Node would close an idle connection after 5 s, just when a test may be reusing it.
    const limits = { maxHeaderSize: headerBytesMax, requestTimeout: 0, keepAliveTimeout: 0 };
    const options = { ...limits, shouldUpgradeCallback: acceptsUpgrade };
    return createBrowsableServer(options, {
      onRequest: (incoming, client) => void this.#receive(incoming, client),
      onUpgrade: (incoming, socket, head) => {
        this.#skipped.add(skipReasons.webSocket);
        passUpgrade(this.#service, incoming, socket, head);
      },
      onRefusal: () => this.#skipped.add('refused requests from other sites or for other hosts'),
    });
  }

  async #receive(incoming: IncomingMessage, client: ServerResponse): Promise<void> {
    if (!incoming.url!.startsWith('/'))
      return respondWithText(client, 400, 'use this address as the base URL, not as a proxy');
    const call = await readProxiedCall(incoming, client);
    if (call === undefined) return;
    if (this.#isClosing) return respondWithText(client, 503, 'the recording has ended');
    if (isSocketIoPoll(call.request.target))
      return void this.#entryOf(await passRequest(this.#service, call));
    let forwarded: ReturnType<Forward> | undefined;
    await this.#recordInTurn(() => (forwarded ??= this.#forward(call)));
    if (forwarded === undefined) respondWithText(client, 503, 'the recording has ended');
  }

  #recordInTurn(forward: Forward): Promise<void> {
    return this.#turns.take(async () => {
      if (this.failed.aborted || this.#service.closed.aborted) return;
      try {
        await this.#options.record(forward);
      } catch (error) {
        this.#failed.abort(error);
      }
    });
  }

  async #forward(call: ProxiedCall): Promise<TrafficEntry | undefined> {
    const { method, target } = call.request;
    const endpoint = `${method} ${target.split('?', 1)[0]}`;
    const streak = this.#streaks.get(endpoint) ?? 0;
    const share = streak >= longPollStreak ? longPollPatienceShare : 1;
    const patienceMs = share * (this.#options.patienceMs ?? defaultPatienceMs);
    const passing = passRequest(this.#service, call);
    const result = await this.#turns.unlessOvertaken(passing, patienceMs);
    if (result !== 'overtaken') {
      // A long poll also returns at once if there is news.
      if (streak < longPollStreak) this.#streaks.delete(endpoint);
      return this.#entryOf(result);
    }
    this.#streaks.set(endpoint, streak + 1);
    // A write is always recorded, because later requests may depend on it.
    if (streak + 1 >= longPollStreak && isReadMethod(method))
      this.#skipped.add(skipReasons.longPoll);
    else void this.#recordLate(passing);
    return undefined;
  }

  async #recordLate(passing: Promise<PassResult>): Promise<void> {
    // Counted now, because the recording may end before the response does.
    this.#skipped.add(skipReasons.unfinished);
    const result = await passing;
    if (this.#service.closed.aborted) return;
    this.#skipped.add(skipReasons.unfinished, -1);
    if ('why' in result) return this.#skipped.add(result.why);
    await this.#recordInTurn(() => {
      this.overtakenCount++;
      return Promise.resolve(this.#entryOf(result));
    });
  }

  #entryOf(result: PassResult): TrafficEntry | undefined {
    if ('why' in result) {
      this.#skipped.add(result.why);
      return undefined;
    }
    this.requestCount++;
    return result;
  }
}
