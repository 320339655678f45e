/** The store's data, as a deterministic function of the commands in its log. */
import type { Calls } from './calls.ts';
import { eventCalls } from './events.ts';
import { objectCalls } from './objects.ts';
import { queueCalls } from './queues.ts';
import { transactionCalls } from './transactions.ts';

export interface Command {
  readonly id: string;
  readonly call: string;
  readonly args: readonly unknown[];
  /** By the log's clock. */
  readonly atMs: number;
  /** The client's session. */
  readonly session?: string;
}

export const isRead = (call: string): boolean => /^(get|read-|members|scan)/.test(call);

export class Machine {
  #nowMs = 0;
  #calls = this.#empty();

  perform({ call, args, atMs }: Command): unknown {
    this.#nowMs = Math.max(this.#nowMs, atMs);
    if (call === 'expire') return void (this.#calls = this.#empty());
    return this.#calls[call]!(...(args as never[]));
  }

  #empty(): Calls {
    return {
      ...objectCalls(),
      ...queueCalls(() => this.#nowMs),
      ...eventCalls(),
      ...transactionCalls(),
    };
  }
}
