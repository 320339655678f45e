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

/** A driver whose timeout is that of the operation returns within this time after it. */
const overdueMsMin = 250;
/** A new JVM's first call takes several times its startup time, and must not get it killed. */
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
  readonly #waiters = new Set<(process: ClientProcess) => void>();
  readonly #timers = new Set<NodeJS.Timeout>();
  readonly #filled = Promise.withResolvers<void>();
  #started = 0;
  /** Grows with each overdue process, so that a client that often hangs has its successor ready. */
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

  /** Ends the session of a process, which may be in the middle of a call. */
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

  /** The first process starts alone, because it may compile what the others then find cached. */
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

  /** A first `close` checks at once that the program accepts one without an open session. */
  #startOne(): void {
    const { folder, readyTimeoutMs } = this.#spec;
    const startedMs = performance.now();
    const process = new ClientProcess({
      ...this.#spec,
      folder: join(folder, String(++this.#started)),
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

  /** The process that ran last is taken first, and a new one last, because its JIT is cold. */
  #offer(process: ClientProcess, put: 'push' | 'unshift'): void {
    const [waiter] = this.#waiters;
    if (waiter === undefined) return void this.#idle[put](process);
    this.#waiters.delete(waiter);
    waiter(process);
  }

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
