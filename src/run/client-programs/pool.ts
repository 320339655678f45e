/**
 * The processes of a run's client program. Each serves one session at a time, so that a client is a
 * plain loop, and a call that hangs blocks no other session. Sessions are replaced after every
 * error, and a JVM takes a second to start, so processes are started before the run and reused.
 *
 * A process is reused only once it has responded to `close`, and so every earlier request: a late
 * result cannot reach another session. One that takes long is replaced, and later killed.
 */
import { mkdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { asEnvironmentError } from '../../core/errors.ts';
import { type Supervisor, superviseRun } from '../../runtimes/supervisor/supervisor.ts';
import { ClientProcess, type ProcessSpec } from './client-process.ts';
import type { Result } from './protocol.ts';

export interface PoolSpec extends Pick<ProcessSpec, 'command' | 'workingFolder' | 'nodes'> {
  /** Gets a numbered folder for each process. */
  readonly folder: string;
  /** How many sessions may be open at a time. */
  readonly sessions: number;
  readonly operationTimeoutMs: number;
  readonly readyTimeoutMs: number;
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
const exitGraceMs = 500;
const noArguments = '"args":[]';

export class ClientPool implements AsyncDisposable {
  readonly #spec: PoolSpec;
  readonly #supervisor: Supervisor;
  readonly #failure = new AbortController();
  readonly #all = new Set<ClientProcess>();
  readonly #idle: ClientProcess[] = [];
  readonly #starting = new Set<ClientProcess>();
  /** Processes that are presumed hung, and are being replaced. */
  readonly #overdue = new Set<ClientProcess>();
  /** Callbacks of sessions that wait for a process, oldest first. */
  readonly #waiters = new Set<(process: ClientProcess) => void>();
  readonly #timers = new Set<NodeJS.Timeout>();
  /** Resolves once the first set of processes has started. */
  readonly #filled = Promise.withResolvers<void>();
  #startedCount = 0;
  /**
   * The number of processes beyond one per session. It grows with each overdue process, so that a
   * client that often hangs has its successor ready.
   */
  #spares = 1;
  /** Duration of the latest startup; undefined until the first process is ready. */
  #startMs: number | undefined;
  #isDisposed = false;

  constructor(spec: PoolSpec) {
    this.#spec = spec;
    this.#supervisor = superviseRun(spec.folder);
  }

  /** Aborts on the program's first protocol error or crash. */
  get failed(): AbortSignal {
    return this.#failure.signal;
  }

  get idleCount(): number {
    return this.#idle.length;
  }

  /** Resolves when every session has a process that is ready. */
  async start(interrupted: AbortSignal): Promise<void> {
    const signal = AbortSignal.any([interrupted, this.failed]);
    const onAbort = () => this.#filled.resolve();
    signal.throwIfAborted();
    signal.addEventListener('abort', onAbort);
    mkdirSync(this.#supervisor.temporaryFolder, { recursive: true });
    this.#fill();
    await this.#filled.promise;
    signal.removeEventListener('abort', onAbort);
    signal.throwIfAborted();
  }

  /** Passes a process to `waiter`, synchronously if one is idle. Returns a cancel function. */
  acquire(waiter: (process: ClientProcess) => void): () => void {
    const process = this.#idle.pop();
    if (process === undefined) this.#waiters.add(waiter);
    else waiter(process);
    return () => void this.#waiters.delete(waiter);
  }

  /**
   * Ends the session of a process, which may be in the middle of a call. The process is reused once
   * it responds to `close`. If that is overdue, a replacement starts, and later the process is
   * killed.
   */
  release(process: ClientProcess): void {
    if (this.#isClosed) return;
    // A replacement costs one startup, so it is worth waiting that long.
    const startMs = this.#startMs ?? 0;
    const { overdueMs = Math.max(overdueMsMin, startMs), operationTimeoutMs } = this.#spec;
    let cancel = this.#after(overdueMs, () => {
      this.#overdue.add(process);
      this.#spares = Math.min(this.#spares + 1, this.#spec.sessions);
      this.#fill();
      cancel = this.#after(Math.max(operationTimeoutMs, startsBeforeKill * startMs), () => {
        this.#spec.log(`killed a client process that did not respond to ${process.pendingRequest}`);
        void process.end(0);
      });
    });
    process.send('close', noArguments, () => {
      cancel();
      this.#overdue.delete(process);
      this.#offer(process, 'push');
    });
  }

  /** Ends the run with this error, unless an earlier one has. */
  fail(error: unknown): void {
    this.#failure.abort(error);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isDisposed = true;
    for (const timer of this.#timers) clearTimeout(timer);
    await Promise.all([...this.#all].map((process) => process.end(exitGraceMs)));
    await this.#supervisor[Symbol.asyncDispose]();
  }

  get #isClosed(): boolean {
    return this.#isDisposed || this.failed.aborted;
  }

  /**
   * Starts processes until there are enough. The first starts alone, because it may compile what
   * the others then find cached.
   */
  #fill(): void {
    const parallelStarts = this.#startMs === undefined ? 1 : availableParallelism();
    const needsMore = () =>
      this.#all.size - this.#overdue.size < this.#spec.sessions + this.#spares;
    try {
      while (!this.#isClosed && needsMore() && this.#starting.size < parallelStarts)
        this.#startOne();
    } catch (thrown) {
      this.fail(asEnvironmentError(thrown));
    }
    if (this.#starting.size === 0) this.#filled.resolve();
  }

  /**
   * Starts a process, and sends it `init` and `close`. That `close` checks at once that the program
   * accepts one without an open session.
   */
  #startOne(): void {
    const { folder, readyTimeoutMs } = this.#spec;
    const startedMs = performance.now();
    const process = new ClientProcess({
      ...this.#spec,
      folder: join(folder, String(++this.#startedCount)),
      supervisor: this.#supervisor,
      onError: (error) => this.fail(error),
    });
    this.#all.add(process);
    this.#starting.add(process);
    void process.ended.then(() => {
      this.#all.delete(process);
      this.#overdue.delete(process);
    });
    const cancel = this.#after(readyTimeoutMs, () => process.reportTimeout(readyTimeoutMs));
    const request = (call: string, next: () => void) =>
      process.send(call, noArguments, (result: Result) =>
        result.type === 'ok' ? next() : process.reportBadResult(call, result, '"type":"ok"'),
      );
    request('init', () =>
      request('close', () => {
        cancel();
        this.#startMs = performance.now() - startedMs;
        this.#starting.delete(process);
        this.#offer(process, 'unshift');
        this.#fill();
      }),
    );
  }

  /**
   * Gives the process to a waiter, or makes it idle. Idle processes are taken from the end of the
   * list, so a used one is pushed there, and a new one goes to the front, because its JIT is cold.
   */
  #offer(process: ClientProcess, put: 'push' | 'unshift'): void {
    const [waiter] = this.#waiters;
    if (waiter === undefined) return void this.#idle[put](process);
    this.#waiters.delete(waiter);
    waiter(process);
  }

  /** Sets a timer that disposal clears. Returns a function that cancels it. */
  #after(ms: number, work: () => void): () => void {
    const cancel = (): void => {
      this.#timers.delete(timer);
      clearTimeout(timer);
    };
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      work();
    }, ms);
    this.#timers.add(timer);
    return cancel;
  }
}
