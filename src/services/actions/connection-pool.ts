/**
 * Reuses HTTP connections only if the server keeps them open. Some servers, such as uWSGI, close
 * each connection after its response without announcing that. A request that followed at once would
 * be reset, and `http` never retries.
 */
import type { Agent } from 'node:http';

/** A connection that stays open this long after a response counts as kept alive. */
const keptAliveMs = 500;

export class ConnectionPool {
  /** `#pooled` keeps its connections, and `#single` opens one for each request. */
  readonly #pooled: Agent;
  readonly #single: Agent;
  readonly #now: () => number;
  /** Whether the server is known to keep connections open. */
  #keepsOpen = false;
  /** When the last pooled response without `Connection: keep-alive` ended. */
  #idleSinceMs: number | undefined;

  constructor(newAgent: (keepAlive: boolean) => Agent, now: () => number) {
    this.#pooled = newAgent(true);
    this.#single = newAgent(false);
    this.#now = now;
  }

  /**
   * Returns the agent for the next request. While it is unknown whether the server keeps
   * connections open, an idle one is left unused as a probe, and requests get connections of their
   * own. If the probe survives `keptAliveMs`, the pool is used from then on.
   */
  agent(): Agent {
    const hasIdle = Object.keys(this.#pooled.freeSockets).length > 0;
    if (this.#keepsOpen || this.#idleSinceMs === undefined || !hasIdle) return this.#pooled;
    this.#keepsOpen = this.#now() - this.#idleSinceMs >= keptAliveMs;
    return this.#keepsOpen ? this.#pooled : this.#single;
  }

  /** Records a complete response, with the value of its `Connection` header. */
  responded(agent: Agent, connection = ''): void {
    if (/keep-alive/i.test(connection)) this.#keepsOpen = true;
    else if (agent === this.#pooled) this.#idleSinceMs = this.#now();
  }

  close(): void {
    this.#pooled.destroy();
    this.#single.destroy();
  }
}
