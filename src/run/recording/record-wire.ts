/**
 * Writes the wire log of a run on real nodes. The relay process parses the traffic on the links
 * into exchanges (a request and its response); this class polls it for them and appends them to the
 * log.
 *
 * It also turns the relay's holds on and off. A hold delays a statement to provoke a race, and is
 * allowed only during the load and while no action is close to its timeout.
 */
import { setImmediate, setTimeout } from 'node:timers/promises';
import { type Entry, isClient } from '../../core/history/entry.ts';
import type { Links } from '../../core/seams/runtime.ts';
import type { Wire } from '../../core/seams/wire.ts';
import { nsPerMs } from '../../core/time.ts';
import type { Exchange, UnreadLink } from '../../core/model/exchange.ts';
import { WireLogWriter } from '../../store/wire-writer.ts';

export interface WireSettings {
  readonly runFolder: string;
  readonly originNs: number;
  /** The share of statements to hold. */
  readonly holdShare: number;
  readonly operationTimeoutMs: number;
}

/** Receives the traffic as it was sent, also after the log is full. It must keep no secret. */
export interface WireObserver {
  noteExchange(exchange: Exchange): void;
  noteUnread(link: UnreadLink): void;
}

const pollMs = 50;
/**
 * The event loop gets a turn after this many exchanges. Writing one includes redacting it, and the
 * clients, which run in this process, must not wait for a whole batch.
 */
const exchangesPerTurn = 50;
/**
 * An action that took half of its timeout counts as slow until it is faster this often in a row.
 */
const quickRunsMin = 5;
const unreadKeptMax = 1000;

export class WireRecording implements AsyncDisposable {
  readonly #failure = new AbortController();
  /** Aborted if the relay has ended. All links are then down, which is not the system's fault. */
  readonly failed: AbortSignal = this.#failure.signal;
  readonly #links: Pick<Links, 'all' | 'wire'>;
  readonly #settings: WireSettings;
  /** When each client invoked its open operation. */
  readonly #invokedNs = new Map<Entry['process'], number>();
  /** For each slow action, the number of fast completions that it still needs. */
  readonly #slow = new Map<string, number>();
  #writer: WireLogWriter | undefined;
  #polling: Promise<void> | undefined;
  #observer: WireObserver | undefined;
  /** The links that were not read, for an observer that comes later. */
  readonly #unread: UnreadLink[] = [];
  /** Resolved when the next round of polling has ended. */
  #nextRound = Promise.withResolvers<void>();
  #timeoutMs: number;
  #isLoading = false;
  #isEnding = false;

  constructor(links: Pick<Links, 'all' | 'wire'>, settings: WireSettings) {
    this.#links = links;
    this.#settings = settings;
    this.#timeoutMs = settings.operationTimeoutMs;
  }

  /**
   * Starts the recording. Called after migrations and `setUp`, whose statements would fill the log.
   */
  async begin(): Promise<void> {
    const writer = (this.#writer = new WireLogWriter(this.#settings.runFolder));
    const { all, wire } = this.#links;
    if (wire === undefined)
      return all.forEach((link) => this.#addUnread({ ...link, reason: 'the relay did not start' }));
    await wire.record(true);
    this.#polling = this.#poll(wire, writer).catch((error: unknown) => this.#failure.abort(error));
  }

  observe(observer: WireObserver): void {
    this.#observer = observer;
    for (const link of this.#unread.splice(0)) observer.noteUnread(link);
  }

  /** Resolves when the exchanges that have ended so far have been logged and observed. */
  async flush(): Promise<void> {
    await Promise.race([this.#nextRound.promise, this.#polling]);
  }

  /** Called when the load starts or stops. A sweep passes the timeout that it has derived. */
  onLoad(isRunning: boolean, timeoutMs = this.#timeoutMs): void {
    if (timeoutMs !== this.#timeoutMs) this.#slow.clear();
    this.#isLoading = isRunning;
    this.#timeoutMs = timeoutMs;
    this.#setHolds();
  }

  /**
   * Follows the latency of actions, because holds must not push a slow service over the timeout.
   */
  note({ process, type, f, timeNs }: Entry): void {
    if (!isClient(process)) return;
    if (type === 'invoke') return void this.#invokedNs.set(process, timeNs);
    const tookMs = (timeNs - this.#invokedNs.get(process)!) / nsPerMs;
    this.#invokedNs.delete(process);
    // Timeouts are expected under faults.
    if (type === 'info') return;
    const isSlow = tookMs > this.#timeoutMs / 2;
    const slowCountBefore = this.#slow.size;
    const quickRunsNeeded = isSlow ? quickRunsMin : (this.#slow.get(f) ?? 0) - 1;
    if (quickRunsNeeded > 0) this.#slow.set(f, quickRunsNeeded);
    else this.#slow.delete(f);
    if (this.#slow.size !== slowCountBefore) this.#setHolds();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isEnding = true;
    await this.#polling;
    this.#writer?.close();
  }

  /**
   * Turns holds on or off in the relay. One hold lasts at most a tenth of the operation timeout.
   */
  #setHolds(): void {
    const { holdShare, operationTimeoutMs } = this.#settings;
    const share = this.#isLoading && this.#slow.size === 0 ? holdShare : 0;
    this.#links.wire
      ?.hold(share, operationTimeoutMs / 10)
      .catch((error: unknown) => this.#failure.abort(error));
  }

  #addUnread(link: UnreadLink): void {
    this.#writer!.addUnread(link);
    if (this.#observer) this.#observer.noteUnread(link);
    else if (this.#unread.length < unreadKeptMax) this.#unread.push(link);
  }

  /** Moves exchanges from the relay to the log. One last round follows disposal. */
  async #poll(wire: Wire, writer: WireLogWriter): Promise<void> {
    for (let isLast = false; !isLast;) {
      await setTimeout(pollMs);
      isLast = this.#isEnding;
      const round = this.#nextRound;
      this.#nextRound = Promise.withResolvers();
      if (isLast || (writer.isFull && !this.#observer)) await wire.record(false);
      const { exchanges, unread, offsetNs } = await wire.take();
      // Convert the relay's times to times since the run's origin.
      const shiftNs = offsetNs - this.#settings.originNs;
      for (const link of unread) this.#addUnread(link);
      for (const [index, exchange] of exchanges.entries()) {
        exchange.arrivedNs += shiftNs;
        if (exchange.endedNs !== undefined) exchange.endedNs += shiftNs;
        writer.add(exchange);
        this.#observer?.noteExchange(exchange);
        if (index % exchangesPerTurn === 0) await setImmediate();
      }
      round.resolve();
    }
  }
}
