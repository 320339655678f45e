/**
 * Gives each session a process to itself, so that a client is a plain loop, and a call that hangs
 * blocks no other session. Sessions are replaced after every error, and a JVM takes a second to
 * start, so processes are started before the run and reused.
 *
 * A process is reused only once it has responded to `close`, and so every earlier request: a late
 * result cannot reach another session. One that takes long is replaced, and later killed.
 */
import { availableParallelism } from 'node:os';
import type { ChannelSource, ChannelWaiter, SessionChannel } from './channel.ts';
import type { ClientProcess } from './client-process.ts';
import type { ClientLauncher } from './launcher.ts';
import { noArguments } from './protocol.ts';

export interface DedicatedSpec {
  /** How many sessions may be open at a time. */
  readonly sessions: number;
  readonly operationTimeoutMs: number;
  /** A process that has not responded to `close` after this time is replaced. */
  readonly overdueMs?: number;
  readonly log: (line: string) => void;
}

/**
 * The shortest wait for a response to `close`. A driver that uses the operation's timeout gives up
 * within this time after dsp has.
 */
const overdueMsMin = 250;
/**
 * An overdue process is killed after this many startup times, or the operation timeout if that is
 * longer. A new JVM's first call takes several startup times, and must not get it killed.
 */
const startsBeforeKill = 4;

export class DedicatedProcesses implements ChannelSource {
  readonly #spec: DedicatedSpec;
  readonly #launcher: ClientLauncher;
  readonly #idle: ClientProcess[];
  /** Callbacks of sessions that wait for a process, oldest first. */
  readonly #waiters = new Set<ChannelWaiter>();
  /** Resolves once the first set of processes has started. */
  readonly #filled = Promise.withResolvers<void>();
  #startingCount = 0;
  /** Includes the processes that are starting, but not those that are presumed hung. */
  #usableCount = 1;
  /**
   * The number of processes beyond one per session. It grows with each overdue process, so that a
   * client that often hangs has its successor ready.
   */
  #spares = 1;

  constructor(spec: DedicatedSpec, launcher: ClientLauncher, first: ClientProcess) {
    this.#spec = spec;
    this.#launcher = launcher;
    this.#idle = [first];
    this.#fill();
  }

  get ready(): Promise<void> {
    return this.#filled.promise;
  }

  get idleCount(): number {
    return this.#idle.length;
  }

  acquire(waiter: ChannelWaiter): () => void {
    const process = this.#idle.pop();
    if (process === undefined) this.#waiters.add(waiter);
    else waiter(this.#channelTo(process));
    return () => void this.#waiters.delete(waiter);
  }

  #channelTo(process: ClientProcess): SessionChannel {
    return { send: process.send.bind(process), release: () => this.#release(process) };
  }

  /**
   * Ends the session of a process, which may be in the middle of a call. The process is reused once
   * it responds to `close`. If that is overdue, a replacement starts, and later the process is
   * killed.
   */
  #release(process: ClientProcess): void {
    if (this.#launcher.isClosed) return;
    // A replacement costs one startup, so it is worth waiting that long.
    const { startMs } = this.#launcher;
    const { overdueMs = Math.max(overdueMsMin, startMs), operationTimeoutMs } = this.#spec;
    let isOverdue = false;
    let cancel = this.#launcher.after(overdueMs, () => {
      isOverdue = true;
      this.#usableCount--;
      this.#spares = Math.min(this.#spares + 1, this.#spec.sessions);
      this.#fill();
      cancel = this.#launcher.after(
        Math.max(operationTimeoutMs, startsBeforeKill * startMs),
        () => {
          this.#spec.log(
            `killed a client process that did not respond to ${process.pendingRequest}`,
          );
          void process.end(0);
        },
      );
    });
    process.send('close', noArguments, () => {
      cancel();
      if (isOverdue) this.#usableCount++;
      this.#offer(process, 'push');
    });
  }

  /** Starts processes until there are enough. */
  #fill(): void {
    const needsMore = (): boolean => this.#usableCount < this.#spec.sessions + this.#spares;
    while (!this.#launcher.isClosed && needsMore() && this.#startingCount < availableParallelism())
      this.#startOne();
    if (this.#startingCount === 0) this.#filled.resolve();
  }

  #startOne(): void {
    this.#usableCount++;
    this.#startingCount++;
    this.#launcher.start((process) => {
      this.#startingCount--;
      this.#offer(process, 'unshift');
      this.#fill();
    });
  }

  /**
   * Gives the process to a waiter, or makes it idle. Idle processes are taken from the end of the
   * list, so a used one is pushed there, and a new one goes to the front, because its JIT is cold.
   */
  #offer(process: ClientProcess, put: 'push' | 'unshift'): void {
    const [waiter] = this.#waiters;
    if (waiter === undefined) return void this.#idle[put](process);
    this.#waiters.delete(waiter);
    waiter(this.#channelTo(process));
  }
}
