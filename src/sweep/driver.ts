/**
 * The generator of a sweep. It runs the workload, and between its operations emits those that the
 * steps and audits request. So a step can be an ordinary async function, and the checkers see an
 * ordinary load.
 *
 * Unlike other generators it has state, which is safe only because it is the outermost one: the
 * interpreter invokes every operation that it returns.
 */
import { onClients } from '../core/generator/on-threads.ts';
import { done, earliest, nothing, operationStep, pending } from '../core/generator/step.ts';
import { isClient, nemesisProcess, type Entry } from '../core/history/entry.ts';
import type { Random } from '../core/random.ts';
import type {
  Generator,
  GeneratorContext,
  OperationSpec,
  Step,
  ThreadId,
} from '../core/seams/generator.ts';
import { nsPerMs, nsPerSecond } from '../core/time.ts';

/** A request cannot wake the interpreter, so the driver asks to be polled this often. */
const pollNs = 10 * nsPerMs;
/** The load makes up for a delay of at most this length, so that no outage ends in a burst. */
const latenessNsMax = 100 * nsPerMs;
/** `thinOut` drops at most this many operations in a row before the driver polls again. */
const skippedMax = 50;

/** An operation that a step or an audit asks for. */
export interface DriverRequest {
  readonly operation: OperationSpec & Required<Pick<OperationSpec, 'thread'>>;
  readonly onCompletion: (entry: Entry) => void;
}

/** Changes an operation of the workload just before it is invoked, or leaves it out. */
type Replace = (operation: OperationSpec) => OperationSpec | undefined;

export class SweepDriver implements Generator {
  /** Operations per second; 0 is unlimited. */
  rateOpsPerSec = 0;
  /** While set, the workload begins no operation. */
  isHeld = false;
  /** While set, it is offered the free client threads before the workload, and is not paced. */
  borrower: ((free: readonly number[]) => DriverRequest | undefined) | undefined;
  readonly #replace: Replace;
  readonly #random: Random;
  #load: Generator;
  #dueNs = 0;
  readonly #waiting: DriverRequest[] = [];
  readonly #invoked = new Map<ThreadId, DriverRequest>();
  #hasEnded = false;
  #openOperations = 0;
  /** Present during `play`. */
  #endPlay: (() => void) | undefined;
  #shareOf: ((call: string) => number) | undefined;

  constructor(operations: Generator, random: Random, replace: Replace) {
    this.#load = onClients(operations);
    this.#random = random;
    this.#replace = replace;
  }

  /** Resolves with the completion. The operations of one nemesis run in the order of the calls. */
  perform(family: string, f: 'start' | 'stop', value: object | null): Promise<Entry> {
    return new Promise((onCompletion) => {
      this.#waiting.push({ operation: { f, value, thread: nemesisProcess(family) }, onCompletion });
    });
  }

  /** Runs `load` at its own pace instead of the workload, until its operations have ended. */
  play(load: Generator): Promise<void> {
    const usual = this.#load;
    this.#load = load;
    return new Promise((resolve) => {
      this.#endPlay = () => {
        this.#load = usual;
        this.#endPlay = undefined;
        resolve();
      };
    });
  }

  /** Until it is disposed, the load keeps only this share of each call, at the same total rate. */
  thinOut(shareOf: (call: string) => number): Disposable {
    this.#shareOf = shareOf;
    return { [Symbol.dispose]: () => void (this.#shareOf = undefined) };
  }

  begin(): void {
    this.#hasEnded = false;
  }

  end(): void {
    this.#hasEnded = true;
  }

  step(context: GeneratorContext): Step {
    if (this.#hasEnded) return done;
    const index = this.#waiting.findIndex(({ operation }) =>
      context.free.includes(operation.thread),
    );
    const request =
      index < 0
        ? this.borrower?.(context.free.filter((thread) => typeof thread === 'number'))
        : this.#waiting.splice(index, 1)[0];
    if (request === undefined) return this.#stepLoad(context);
    this.#invoked.set(request.operation.thread, request);
    return operationStep(request.operation, this);
  }

  update(context: GeneratorContext, entry: Entry): Generator {
    const thread = context.threadOf(entry.process)!;
    const request = this.#invoked.get(thread);
    if (isClient(entry.process)) this.#openOperations += entry.type === 'invoke' ? 1 : -1;
    // The workload's generator sees only its own operations.
    if (request === undefined) this.#load = this.#load.update(context, entry);
    else if (entry.type !== 'invoke') {
      this.#invoked.delete(thread);
      request.onCompletion(entry);
    }
    return this;
  }

  #stepLoad(context: GeneratorContext, skipped = 0): Step {
    const { timeNs } = context;
    const pollAt = (untilNs?: number): Step =>
      pending(this, earliest(timeNs, untilNs, timeNs + pollNs));
    if (this.isHeld) return pollAt();
    const step = this.#load.step(context);
    if (step.kind !== 'operation') {
      this.#load = step.kind === 'done' ? nothing : step.next;
      if (step.kind === 'done' && this.#openOperations === 0) this.#endPlay?.();
      return pollAt(step.kind === 'pending' ? step.untilNs : undefined);
    }
    // The workload's generator is pure, so it offers an operation that is not due yet again.
    const isPaced = this.#endPlay === undefined;
    if (isPaced && timeNs < this.#dueNs && step.operation.atOnce !== true)
      return pollAt(this.#dueNs);
    this.#load = step.next;
    const share = this.#shareOf?.(step.operation.f) ?? 1;
    if (share < 1 && !this.#random.chance(share)) {
      // The first free thread may be one that makes only this call.
      const free = [...context.free.slice(1), ...context.free.slice(0, 1)];
      return skipped < skippedMax ? this.#stepLoad({ ...context, free }, skipped + 1) : pollAt();
    }
    if (isPaced)
      this.#dueNs = Math.max(this.#dueNs, timeNs - latenessNsMax) + this.#drawIntervalNs();
    const operation = this.#replace(step.operation);
    return operation === undefined ? pollAt(this.#dueNs) : operationStep(operation, this);
  }

  /** Exponential intervals, as between the requests of many independent clients. */
  #drawIntervalNs(): number {
    if (this.rateOpsPerSec === 0) return 0;
    return (-Math.log(1 - this.#random.fraction()) * nsPerSecond) / this.rateOpsPerSec;
  }
}
