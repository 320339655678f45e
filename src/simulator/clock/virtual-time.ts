/**
 * Virtual time: a discrete-event scheduler whose clock jumps from one event to the next.
 *
 * Between two events all promises that can settle do so, so a program sees one event at a time.
 * Promises that depend on the host (a file, a signal) are not waited for, so code that runs in
 * virtual time must not use them.
 */
import { AsyncResource } from 'node:async_hooks';
// Imported, because dsp wraps the global `setImmediate` to report nodes that use real timers.
import { setImmediate } from 'node:timers';
import { type Cancel, type Clock, nsPerMs, type TrueTimeNs } from '../../core/time.ts';
import { notInHeap, type ScheduledEvent } from './event-heap.ts';
import { EventQueue, type QueuedEvent } from './event-queue.ts';

/**
 * After this many events Node's event loop gets a turn, for signals, progress output and files.
 * Counted in events instead of milliseconds, so that a run is deterministic.
 */
const eventsPerTurn = 64;

export class VirtualTime {
  /** A hook that is called before each event runs. */
  beforeEvent: (() => void) | undefined;
  #nowMs = 0;
  /** How many events have been scheduled so far, which gives the next one its sequence number. */
  #scheduled = 0;
  readonly #events = new EventQueue();
  /** Set while the loop of `start` is idle. Calling it makes the loop look for events again. */
  #wake: (() => void) | undefined;
  #eventsPerTurn = eventsPerTurn;
  /** How many real promises virtual time is waiting for, and the last one in their chain. */
  #awaitedCount = 0;
  #lastAwaited: Promise<unknown> = Promise.resolve();

  get nowMs(): number {
    return this.#nowMs;
  }

  /** Schedules a callback, which never runs before this method returns. */
  after(delayMs: number, callback: () => void): Cancel {
    const event = this.schedule(delayMs, callback);
    return () => this.cancel(event);
  }

  /** Like `after`, for frequent events: no function is created to cancel them. */
  schedule(delayMs: number, callback: () => void): ScheduledEvent {
    const event = this.#eventAfter(delayMs, callback);
    this.#events.insert(event);
    this.#wake?.();
    return event;
  }

  /** Like `schedule`, for frames and disk operations, which are never cancelled. */
  soon(delayMs: number, callback: () => void): void {
    this.#events.insertSoon(this.#eventAfter(delayMs, callback));
    this.#wake?.();
  }

  #eventAfter(delayMs: number, run: () => void): QueuedEvent {
    const atMs = toWholeNs(this.#nowMs + Math.max(0, delayMs));
    return { atMs, sequence: this.#scheduled++, run, heapIndex: notInHeap, next: undefined };
  }

  cancel(event: ScheduledEvent): void {
    this.#events.cancel(event);
  }

  /**
   * Gives Node's event loop a turn after every event. Programs that use Node's streams need this,
   * because streams continue in chains of `nextTick` callbacks.
   */
  turnAfterEveryEvent(): void {
    this.#eventsPerTurn = 1;
  }

  /**
   * Stops the clock until a real promise has settled. Results are delivered in the order of the
   * calls, regardless of which promise settles first.
   */
  async await<T>(work: Promise<T>): Promise<T> {
    this.#awaitedCount += 1;
    const result = this.#lastAwaited.then(() => work);
    this.#lastAwaited = result.catch(() => undefined);
    try {
      return await result;
    } finally {
      // Lets the callers that await the result run before the clock resumes.
      setImmediate(() => {
        this.#awaitedCount -= 1;
        if (this.#awaitedCount === 0) this.#wake?.();
      });
    }
  }

  /**
   * Runs the next event that is due by `untilMs`. If there is none, moves the clock there and
   * returns false.
   */
  async step(untilMs: number): Promise<boolean> {
    // Promises settled by the caller may still schedule an event.
    if (!this.#isDue(untilMs)) await this.#settled();
    if (!this.#isDue(untilMs)) {
      this.#nowMs = Math.max(this.#nowMs, untilMs);
      return false;
    }
    this.#runNext();
    await this.#settled();
    return true;
  }

  /** Resolves when nothing more can happen at this moment. */
  async #settled(): Promise<void> {
    if (this.#eventsPerTurn > 1) return promisesDrained();
    do await turnOfEventLoop();
    while (this.#awaitedCount > 0);
  }

  /**
   * Runs events as they are scheduled, until the returned function is called.
   *
   * Each event runs in its own `setImmediate` callback, because Node settles all promises between
   * two of those. The callbacks are queued in batches, one for each turn of Node's event loop. The
   * last callback of a batch queues the next batch. If it could run no event, the loop instead
   * sleeps until `#wake` is called.
   */
  start(): () => void {
    let isRunning = true;
    let eventsRun = 0;
    let immediatesLeft = 0;
    const queueTurn = (): void => {
      this.#wake = undefined;
      immediatesLeft = this.#eventsPerTurn - (eventsRun % this.#eventsPerTurn);
      for (let count = 0; count < immediatesLeft; count++) setImmediate(next);
    };
    const next = (): void => {
      if (!isRunning) return;
      immediatesLeft -= 1;
      const hasRun = this.#awaitedCount === 0 && this.#runNext();
      if (hasRun) eventsRun += 1;
      if (immediatesLeft > 0) return;
      if (hasRun) queueTurn();
      else this.#wake = wake;
    };
    // Bound to this async context. Otherwise, if a node wakes the loop, all later events would be
    // attributed to that node.
    const wake = AsyncResource.bind(queueTurn);
    queueTurn();
    return () => {
      isRunning = false;
      this.#wake = undefined;
    };
  }

  /** Advances the clock to the earliest event and runs it. Returns false if there is none. */
  #runNext(): boolean {
    const event = this.#events.takeFirst();
    if (event === undefined) return false;
    this.beforeEvent?.();
    this.#nowMs = event.atMs;
    const { run } = event;
    run();
    return true;
  }

  #isDue(untilMs: number): boolean {
    const first = this.#events.first();
    return first !== undefined && first.atMs <= untilMs;
  }
}

/** Adapts virtual time to the `Clock` of the controller, the part of dsp that drives a run. */
export const virtualClock = (time: VirtualTime): Clock => ({
  now: () => Math.round(time.nowMs * nsPerMs) as TrueTimeNs,
  after: (delayNs, callback) => time.after(delayNs / nsPerMs, callback),
});

/**
 * Events happen at whole nanoseconds, because that is the history's resolution. Otherwise an
 * operation that is replayed at its recorded time would start a fraction earlier or later than the
 * original, and everything after it would differ.
 */
export const toWholeNs = (ms: number): number => Math.round(ms * nsPerMs) / nsPerMs;

const turnOfEventLoop = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

const promisesDrained = (): Promise<void> => new Promise((resolve) => process.nextTick(resolve));

/** The date at which virtual time begins. Fixed, so that a run is deterministic. */
export const virtualEpochMs = Date.UTC(2000, 0, 1);
