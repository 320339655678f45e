/**
 * A stage runs one toxic (a fault, such as latency) on one direction of one connection, and queues
 * the chunks that wait for it. The toxic's code, its `pipe`, reads and writes through a `Stub`.
 *
 * An interrupt makes the toxic pass on its data and return. It can then be run again with new
 * settings, or removed. At every run, a random draw against the toxicity decides whether the toxic
 * affects this connection at all.
 */
import type { Random } from '../../../core/random.ts';
import type { Toxic } from '../proxy/toxic.ts';
import { noop } from '../toxics/noop.ts';
import { type Chunk, type NoChunk, nowMs, type Stub } from '../toxics/toxic.ts';
import type { Outlet } from './sink.ts';

export interface ToxicStage extends Outlet {
  readonly toxic: Toxic;
  run(): void;
  /** Resolves when the toxic has passed on its data and returned. */
  interrupt(): Promise<void>;
  /** Forwards all queued data without the toxic, and the end of the stream if it has arrived. */
  flush(): void;
  /** Stops the toxic; the data that it holds is lost. */
  abandon(): void;
}

export interface StageSurroundings {
  readonly random: Random;
  /** The next outlet; changes when stages are added or removed. */
  readonly next: () => Outlet;
  /** Called when the toxic has ended the stream here. */
  readonly onClosed: () => void;
}

/** A stage that is not running yet. */
export function createStage(
  toxic: Toxic,
  { random, next, onClosed }: StageSurroundings,
): ToxicStage {
  const chunksMax = toxic.kind.bufferChunks ?? 1;
  const pipe = toxic.kind.pipe();
  const waiting: Chunk[] = [];
  // Whether the end of the stream has arrived, behind the waiting chunks.
  let inputEnded = false;
  // The current run of the pipe, and the controller that interrupts it.
  let running = Promise.resolve();
  let currentRun = new AbortController();
  // Whether the toxic has ended the stream, or the stage was abandoned.
  let closed = false;
  // Ends the pipe's current `wait`.
  let wake = (): void => {};
  // The callback of a sender that waits for room in the queue.
  let onRoom = (): void => {};
  const hasRoom = (): boolean => waiting.length < chunksMax;

  function announceRoom(): void {
    if (!hasRoom()) return;
    const callback = onRoom;
    onRoom = () => {};
    callback();
  }

  /** Resolves at the given time or when woken; it may be early, so its caller checks again. */
  const wait = (dueMs: number): Promise<void> =>
    new Promise((resolve) => {
      const cancel = callAt(dueMs, resolve);
      wake = () => {
        cancel();
        resolve();
      };
    });

  const stub: Stub = {
    async *[Symbol.asyncIterator]() {
      for (;;) {
        const chunk = await stub.read();
        if (typeof chunk === 'string') return;
        yield chunk;
      }
    },
    async read(withinMs = Infinity): Promise<Chunk | NoChunk> {
      const dueMs = nowMs() + withinMs;
      while (!currentRun.signal.aborted) {
        const chunk = waiting.shift();
        if (chunk !== undefined) {
          announceRoom();
          return chunk;
        }
        if (inputEnded) return 'ended';
        if (nowMs() >= dueMs) return 'late';
        await wait(dueMs);
      }
      return 'interrupted';
    },
    async write(chunk) {
      if (closed) return;
      const outlet = next();
      if (outlet.write(chunk)) return;
      outlet.onceRoom(() => wake());
      while (!currentRun.signal.aborted && !outlet.hasRoom()) await wait(Infinity);
    },
    async sleepUntil(dueMs) {
      while (!currentRun.signal.aborted && nowMs() < dueMs) await wait(dueMs);
    },
    close() {
      if (closed) return;
      closed = true;
      onClosed();
    },
  };

  /**
   * Runs the toxic, or a plain pass-through if the draw spares this connection. If the input has
   * ended and there was no interrupt, the end is then passed on.
   */
  async function runOnce(): Promise<void> {
    const chosen = random.fraction() < toxic.toxicity ? pipe : noop.pipe();
    await chosen(stub, toxic.attributes, random);
    if (!currentRun.signal.aborted && inputEnded) stub.close();
  }

  return {
    toxic,
    hasRoom,
    write(chunk) {
      waiting.push(chunk);
      wake();
      return hasRoom();
    },
    end() {
      inputEnded = true;
      wake();
    },
    onceRoom(callback) {
      onRoom = callback;
      announceRoom();
    },
    run() {
      currentRun = new AbortController();
      running = runOnce();
    },
    async interrupt() {
      currentRun.abort();
      wake();
      await running;
    },
    flush() {
      for (const chunk of waiting.splice(0)) next().write(chunk);
      if (inputEnded) next().end();
      announceRoom();
    },
    abandon() {
      closed = true;
      currentRun.abort();
      wake();
    },
  };
}

/** The maximum delay of a timer in Node. */
const timerMsMax = 2 ** 31 - 1;

/**
 * Calls back at the given time, and returns how to cancel that. Timers count whole milliseconds;
 * for a shorter wait, as in a slicer, the event loop spins.
 */
function callAt(dueMs: number, callback: () => void): () => void {
  const waitMs = dueMs - nowMs();
  if (waitMs === Infinity) return () => {};
  if (waitMs < 1) {
    const immediate = setImmediate(callback);
    return () => clearImmediate(immediate);
  }
  const timer = setTimeout(callback, Math.min(timerMsMax, Math.ceil(waitMs)));
  return () => clearTimeout(timer);
}
