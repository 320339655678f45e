/**
 * Finds out who sent a BEGIN inside the transaction of a request that dsp has made to fail.
 *
 * The request itself may be starting again. Or it has returned the connection to its pool without a
 * rollback, and the next borrower was faster than the response. That borrower usually ends the
 * transaction, so no sign of the leak would remain.
 *
 * The BEGIN is therefore held for a moment. A request that responds meanwhile was not waiting for
 * it. Only one BEGIN is held in an execution, so that a loop of retries is not slowed into a hang.
 */
import { type Clock, nsPerMs } from '../../core/time.ts';
import type { ClientRequest, HeldChunk, TrackedStatement } from './channel.ts';

/** How long a request may take from returning its connection until dsp knows of its response. */
const holdMs = 250;

export class NestedBeginHold {
  readonly #clock: Clock;
  readonly #onTimeout: () => void;
  #held: TrackedStatement | undefined;
  #isUsed = false;

  constructor(clock: Clock, onTimeout: () => void) {
    this.#clock = clock;
    this.#onTimeout = onTimeout;
  }

  /** Starts the hold if one of these statements is a nested BEGIN. */
  consider(statements: readonly TrackedStatement[]): void {
    if (this.#isUsed) return;
    this.#held = statements.find(({ nestedIn }) => nestedIn !== undefined);
    if (this.#held === undefined) return;
    this.#isUsed = true;
    this.#clock.after(holdMs * nsPerMs, () => {
      if (this.#held === undefined) return;
      this.#held = undefined;
      this.#onTimeout();
    });
  }

  holds({ statements }: HeldChunk): boolean {
    return this.#held !== undefined && statements.includes(this.#held);
  }

  /** Ends the hold and returns the BEGIN, if it was attributed to this request. */
  responded(request: ClientRequest): TrackedStatement | undefined {
    const begin = this.#held;
    if (begin?.owner !== request) return undefined;
    this.#held = undefined;
    return begin;
  }
}
