/** One connection between two roles, with the data that the gate holds back on it. */
import type { Writable } from '../../core/data/writable.ts';
import type { Statement } from '../../core/model/explore.ts';
import type { AnnouncedRequest } from '../../core/seams/statement-scheduler.ts';
import type { Exchange } from '../../core/wire/exchange.ts';
import type { OpenExchange } from '../wire/policy.ts';
import type { Tap } from '../wire/tap.ts';

/** A client's request, which statements belong to. */
export interface ClientRequest extends AnnouncedRequest {
  isSent: boolean;
  respondedMs?: number;
  /** When one of its statements last moved. */
  activeMs: number;
  /** It has sent statements in parallel, or after its response. */
  isConcurrent?: boolean;
}

/** A statement that is recorded. */
export interface TrackedStatement {
  readonly request: OpenExchange;
  readonly channel: ScheduledChannel;
  /** Undefined for a worker's. */
  readonly owner: ClientRequest | undefined;
  readonly facts: Writable<Omit<Statement, keyof Exchange>>;
  /** The id of its transaction's BEGIN, which has passed before its owner was known. */
  beginId?: string;
  isDelivered?: boolean;
}

/** Data or the end of a stream, with the statements that it carries or responds to. */
export interface HeldChunk {
  readonly statements: readonly TrackedStatement[];
  readonly pass: () => void;
}

export class ScheduledChannel {
  readonly tap: Tap;
  readonly requests: HeldChunk[] = [];
  readonly replies: HeldChunk[] = [];
  readonly #reset: () => void;

  constructor(tap: Tap, reset: () => void) {
    this.tap = tap;
    this.#reset = reset;
  }

  cut(): void {
    this.tap.isBroken = true;
    this.#reset();
  }
}

/** The end of a stream must not overtake its data. */
export function releaseAfterHeld(queue: HeldChunk[] | undefined, pass: () => void): void {
  if (queue?.length) queue.push({ statements: [], pass });
  else pass();
}
