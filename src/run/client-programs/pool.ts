/**
 * The processes of a run's client program. The first starts alone, because its response to `init`
 * decides whether it serves all sessions, and because it may compile what others then find cached.
 */
import type { ChannelSource, ChannelWaiter } from './channel.ts';
import { DedicatedProcesses, type DedicatedSpec } from './dedicated-processes.ts';
import { ClientLauncher, type LauncherSpec } from './launcher.ts';
import { SharedProcesses, type SharedSpec } from './shared-processes.ts';

export type PoolSpec = LauncherSpec & DedicatedSpec & SharedSpec;

export class ClientPool implements AsyncDisposable {
  readonly #spec: PoolSpec;
  readonly #launcher: ClientLauncher;
  /** Undefined until the first process is ready. */
  #source: ChannelSource | undefined;

  constructor(spec: PoolSpec) {
    this.#spec = spec;
    this.#launcher = new ClientLauncher(spec);
  }

  /** Aborts on the program's first protocol error or crash. */
  get failed(): AbortSignal {
    return this.#launcher.failed;
  }

  /** How many more sessions would be served without delay. */
  get idleCount(): number {
    return this.#source?.idleCount ?? 0;
  }

  get processCount(): number {
    return this.#launcher.runningCount;
  }

  /** Resolves when every session has a process that is ready. */
  async start(interrupted: AbortSignal): Promise<void> {
    await this.#launcher.prepare();
    const signal = AbortSignal.any([interrupted, this.failed]);
    const { promise, resolve } = Promise.withResolvers<void>();
    const stopWaiting = (): void => resolve();
    signal.throwIfAborted();
    signal.addEventListener('abort', stopWaiting);
    this.#launcher.start((first) => {
      this.#source = first.isShared
        ? new SharedProcesses(this.#spec, this.#launcher, first)
        : new DedicatedProcesses(this.#spec, this.#launcher, first);
      void this.#source.ready.then(stopWaiting);
    });
    await promise;
    signal.removeEventListener('abort', stopWaiting);
    signal.throwIfAborted();
  }

  /** Call it only after `start` has resolved. Returns a cancel function. */
  acquire(waiter: ChannelWaiter): () => void {
    return this.#source!.acquire(waiter);
  }

  /** Ends the run with this error, unless an earlier one has. */
  fail(error: unknown): void {
    this.#launcher.fail(error);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#launcher[Symbol.asyncDispose]();
  }
}
