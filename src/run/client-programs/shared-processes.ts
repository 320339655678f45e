/**
 * Gives all sessions to one process, and replaces it when too many abandoned sessions hold on to
 * its threads and sockets.
 *
 * A replaced process keeps its open sessions, because ending them would disturb healthy clients,
 * and ends with the last. So at worst there is a process for each session, as without sharing.
 */
import type { ChannelSource, ChannelWaiter } from './channel.ts';
import type { ClientProcess } from './client-process.ts';
import type { ClientLauncher } from './launcher.ts';
import { SessionMultiplexer } from './multiplexer.ts';

export interface SharedSpec {
  /** How many sessions may be open at a time. */
  readonly sessions: number;
  readonly readyTimeoutMs: number;
  readonly log: (line: string) => void;
}

/** In addition to one for each session, since all may be closing at the same moment. */
const abandonedSessionsMax = 100;

export class SharedProcesses implements ChannelSource {
  readonly ready = Promise.resolve();
  readonly #spec: SharedSpec;
  readonly #launcher: ClientLauncher;
  #current: SessionMultiplexer;
  #isReplacing = false;

  constructor(spec: SharedSpec, launcher: ClientLauncher, first: ClientProcess) {
    this.#spec = spec;
    this.#launcher = launcher;
    this.#current = new SessionMultiplexer(first, launcher, spec.readyTimeoutMs);
  }

  /** Zero makes clients wait, and the history then shows that the program has held them up. */
  get idleCount(): number {
    return this.#current.mayBeBlocked ? 0 : this.#spec.sessions;
  }

  acquire(waiter: ChannelWaiter): () => void {
    if (this.#current.abandonedCount >= this.#spec.sessions + abandonedSessionsMax) this.#replace();
    waiter(this.#current.open());
    return () => {};
  }

  /** The old process accepts sessions until the new one is ready, so that no client waits. */
  #replace(): void {
    if (this.#isReplacing || this.#launcher.isClosed) return;
    const { log, readyTimeoutMs } = this.#spec;
    this.#isReplacing = true;
    log(`replacing a client process in which ${this.#current.abandonedCount} closed sessions hang`);
    this.#launcher.start((process) => {
      this.#current.drain();
      this.#current = new SessionMultiplexer(process, this.#launcher, readyTimeoutMs);
      this.#isReplacing = false;
    });
  }
}
