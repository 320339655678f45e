/** Restarts the service, and knows what that costs: time, and perhaps the clients' sessions. */
import { clockMs } from '../../core/time.ts';
import type { ExploreContext } from './context.ts';

export class ServiceRestarts {
  /** How long the last restart took, or else the start of the cluster. */
  durationMs: number;
  /** The service has been restarted since the clients logged in. */
  mayHaveEndedSessions = false;
  readonly #context: ExploreContext;

  constructor(context: ExploreContext) {
    this.#context = context;
    this.durationMs = context.startupMs;
  }

  /** Rejects with an `Unexplorable` if the service does not become ready. */
  async restart(): Promise<void> {
    const { clock, scheduler, restart } = this.#context;
    const startMs = clockMs(clock);
    this.mayHaveEndedSessions = true;
    await scheduler.withoutTimers(restart);
    this.durationMs = clockMs(clock) - startMs;
  }

  /** Makes the clients log in again: a last resort, because a login changes the databases. */
  renewSessions(): void {
    this.mayHaveEndedSessions = false;
    this.#context.requests.logOut();
  }
}
