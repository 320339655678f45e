/**
 * Reuses connections only to a server that keeps them open. Some, such as uWSGI, close each one
 * after its response without saying so. A request that followed at once would be reset, and `http`
 * never retries.
 */
import type { Agent } from 'node:http';

/** A connection that stays open this long after a response counts as kept alive. */
const trialMs = 500;

export class ConnectionPool {
  readonly #pooled: Agent;
  readonly #single: Agent;
  readonly #now: () => number;
  #keepsOpen = false;
  #idleSinceMs: number | undefined;

  constructor(newAgent: (keepAlive: boolean) => Agent, now: () => number) {
    [this.#pooled, this.#single, this.#now] = [newAgent(true), newAgent(false), now];
  }

  /** The agent for the next request. */
  agent(): Agent {
    const hasIdle = Object.keys(this.#pooled.freeSockets).length > 0;
    if (this.#keepsOpen || this.#idleSinceMs === undefined || !hasIdle) return this.#pooled;
    this.#keepsOpen = this.#now() - this.#idleSinceMs >= trialMs;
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
