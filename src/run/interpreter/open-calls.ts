/**
 * The open operations. Each ends exactly once: by its result, its timeout, or an interruption.
 *
 * An abandoned call may return late or never. Its result is ignored, and the number of such calls
 * is limited, because each holds memory and perhaps a connection.
 */
import { harnessError } from '../../core/errors.ts';
import type { ProcessId } from '../../core/history/entry.ts';
import type { OperationSpec, ThreadId } from '../../core/seams/generator.ts';
import type { Clock } from '../../core/time.ts';
import { Alarm } from './alarm.ts';
import type { AbandonReason, RecordedCompletion, Performer } from './performer.ts';

export interface Call {
  readonly thread: ThreadId;
  readonly process: ProcessId;
  readonly operation: OperationSpec;
  readonly performer: Performer;
  readonly startedNs: number;
}

export interface OpenCallsOptions {
  readonly clock: Clock;
  readonly abandonedMax: number;
  readonly ended: (call: Call, outcome: RecordedCompletion) => void;
  /** Called for a harness error, or when too many calls never return. */
  readonly failed: (error: unknown) => void;
}

interface OpenCall {
  readonly call: Call;
  deadlineNs: number;
  readonly controller: AbortController;
}

export class OpenCalls {
  readonly #options: OpenCallsOptions;
  readonly #open = new Set<OpenCall>();
  readonly #deadline: Alarm;
  /** The number of abandoned calls that have not returned yet. */
  #abandoned = 0;

  constructor(options: OpenCallsOptions) {
    this.#options = options;
    this.#deadline = new Alarm(options.clock, () => this.#expire());
  }

  get size(): number {
    return this.#open.size;
  }

  begin(call: Call): void {
    const { performer, operation, process } = call;
    const controller = new AbortController();
    const deadlineNs = this.#options.clock.now() + performer.timeoutNs;
    const open: OpenCall = { call, deadlineNs, controller };
    this.#open.add(open);
    this.#deadline.at(deadlineNs);
    const suspendTimeout = () => {
      open.deadlineNs = Infinity;
      return () => {
        open.deadlineNs = this.#options.clock.now() + performer.timeoutNs;
        this.#deadline.at(open.deadlineNs);
      };
    };
    performer.perform(operation, process, controller.signal, suspendTimeout).then(
      (outcome) => this.#onSettled(open, outcome),
      (error: unknown) => this.#onSettled(open, undefined, error),
    );
  }

  /** Abandons all open operations; no new one may begin meanwhile. */
  abandonAll(reason: AbandonReason): void {
    for (const open of this.#open) this.#abandon(open, reason);
  }

  /** Discards all open operations and their timers without reporting an outcome. */
  drop(): void {
    for (const open of this.#open) this.#release(open);
    this.#deadline.cancel();
  }

  #onSettled(open: OpenCall, outcome: RecordedCompletion | undefined, error?: unknown): void {
    const wasOpen = this.#open.delete(open);
    if (!wasOpen) this.#abandoned -= 1;
    else if (outcome === undefined) this.#options.failed(error);
    else this.#options.ended(open.call, outcome);
  }

  /** Abandons the calls that are past their deadline, and sets the alarm for the others. */
  #expire(): void {
    const nowNs = this.#options.clock.now();
    const expired: OpenCall[] = [];
    for (const open of this.#open) {
      if (open.deadlineNs <= nowNs) expired.push(open);
      else if (open.deadlineNs < Infinity) this.#deadline.at(open.deadlineNs);
    }
    for (const open of expired) this.#abandon(open, 'timeout');
  }

  #abandon(open: OpenCall, reason: AbandonReason): void {
    if (!this.#open.has(open)) return;
    const { performer, operation } = open.call;
    const outcome = performer.abandon(operation, reason);
    this.#release(open);
    this.#options.ended(open.call, outcome);
    const { abandonedMax } = this.#options;
    if (this.#abandoned > abandonedMax)
      this.#options.failed(
        harnessError(
          `${this.#abandoned} operations were abandoned and their calls never returned (the limit is ${abandonedMax})`,
          'the client of this workload must end its calls when their signal aborts or it is closed',
        ),
      );
  }

  #release(open: OpenCall): void {
    this.#open.delete(open);
    this.#abandoned += 1;
    open.controller.abort();
  }
}
