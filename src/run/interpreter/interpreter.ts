/**
 * Drives a generator against clients and nemeses, and records each event as it happens. The terms
 * are Jepsen's: a nemesis injects faults, `info` is an unknown outcome, and a process is a logical
 * client, which its thread retires and replaces after `info`.
 *
 * It gets operations from the generator, passes each to a free thread, and records its invocation
 * before the call and its completion after it, by true time. It is single-threaded and
 * event-driven: code runs only in response to a completion or a timer, and all time comes from the
 * given clock, so that the same code runs in virtual time. It stores no entries, so memory does not
 * grow with the run. Whatever clients and nemeses do (refuse, throw, hang, respond late), every
 * operation is completed exactly once, within its timeout.
 */
import { harnessError } from '../../core/errors.ts';
import type { Entry, EntryType, ProcessId } from '../../core/history/entry.ts';
import type { Generator, OperationSpec, ThreadId } from '../../core/seams/generator.ts';
import { type Cancel, type Clock, nsPerMs } from '../../core/time.ts';
import { type Threads, threadsOf } from '../../core/generator/threads.ts';
import { Alarm } from './alarm.ts';
import { type ClientSource, ClientThread } from './client-thread.ts';
import { defaultLimits, type InterpreterLimits } from './limits.ts';
import { type ApplyNemesis, NemesisThread } from './nemesis-thread.ts';
import { type Call, OpenCalls } from './open-calls.ts';
import type { RecordedCompletion, Performer } from './performer.ts';
import { type Progress, ProgressCounter, type ShownStep } from './progress.ts';
import { Recorder } from './recorder.ts';

export interface InterpreterOptions extends ClientSource {
  readonly clientThreads: number;
  /** The names of the nemeses; each has one thread. */
  readonly nemeses: readonly string[];
  readonly clock: Clock;
  /** The clock's time at the run's origin. */
  readonly originNs: number;
  /**
   * A client's operation that takes longer is `info` (`timeout`), or `fail` if its client was not
   * open yet.
   */
  readonly operationTimeoutMs: number;
  readonly applyNemesis: ApplyNemesis;
  /** Receives every entry, in order. An error that it throws ends the run. */
  readonly record: (entry: Entry) => void;
  /** Whether an exception in dsp makes a fault indeterminate, instead of ending the run. */
  readonly recordsNemesisBugs?: boolean;
  /** The history that it continues, in which no operation is open. */
  readonly earlier?: readonly Entry[] | undefined;
  readonly limits?: Partial<InterpreterLimits>;
}

export interface Interpretation {
  /**
   * `done`: the generator had no more operations. `interrupted`: the signal aborted first. Either
   * way, no operation is open.
   */
  readonly ended: 'done' | 'interrupted';
}

export interface Interpreter extends AsyncDisposable {
  /**
   * Runs one generator to its end. The next one continues with the same threads, processes, clients
   * and count of entries. Only one can run at a time. Rejects when the generator or `record`
   * throws, or when a limit shows a harness error.
   */
  interpret(generator: Generator, signal?: AbortSignal): Promise<Interpretation>;
  /**
   * Gives every client thread a new process, between two generators. Needed before sessions are
   * replaced: a new session does not guarantee to see what the old one has seen.
   */
  renewProcesses(): void;
  /** Applies to the clients' operations that begin from now on. */
  setOperationTimeout(timeoutMs: number): void;
  /** Names the step of a sweep in the progress, until the next phase. */
  showStep(step: ShownStep): void;
  /** Is called after `showStep`, because a step may be too short to be seen by polling. */
  onStep?: (() => void) | undefined;
  /** Records the beginning of a phase of the run. */
  markPhase(name: string, value?: unknown): void;
  /**
   * Records a fact that belongs to no operation and begins no phase, such as a node that exited
   * unexpectedly. May be called from any event at any time: an entry that cannot be recorded ends
   * the run, and after disposal nothing is recorded.
   */
  note(name: string, value?: unknown): void;
  progress(): Progress;
}

/**
 * Its disposal abandons open operations and closes all clients, within the grace period of an
 * interruption.
 */
export const openInterpreter = (options: InterpreterOptions): Interpreter =>
  new EventDrivenInterpreter(options);

/** How often a thread that cannot open a client yet is checked again. */
const readyPollNs = 5 * nsPerMs;

/** The state of one running generator. */
interface Run {
  generator: Generator;
  /** Set when no more operations may begin. */
  ending: Interpretation['ended'] | undefined;
  readonly resolve: (interpretation: Interpretation) => void;
  readonly reject: (error: unknown) => void;
  /** Releases the resources of this run. */
  readonly cleanUp: () => void;
}

class EventDrivenInterpreter implements Interpreter {
  onStep: (() => void) | undefined;
  readonly #options: InterpreterOptions;
  readonly #limits: InterpreterLimits;
  readonly #threads: Threads;
  /** What performs the operations of each thread: a client or a nemesis. */
  readonly #performers: ReadonlyMap<ThreadId, Performer>;
  readonly #recorder: Recorder;
  readonly #counter = new ProgressCounter();
  readonly #calls: OpenCalls;
  readonly #wakeTimer: Alarm;
  #run: Run | undefined;
  #threadsBackingOff = 0;
  /** Operations begun in this turn of the event loop. */
  #operationsThisTurn = 0;
  /** Set while dispatching is paused to give the event loop a turn. */
  #yielding = false;
  /** The time of the event loop's last turn, and the number of consecutive turns at that time. */
  #lastTurn = { atNs: 0, count: 0 };
  /** The timer that abandons open operations after an interruption. */
  #cancelGrace: Cancel | undefined;
  #disposed = false;
  /** The first error that ended a run. Every later `interpret` rejects with it. */
  #fatal: { readonly error: unknown } | undefined;

  constructor(options: InterpreterOptions) {
    const { clock, clientThreads, nemeses, originNs, earlier = [] } = options;
    const processMin = earlier.reduce(
      (min, { process }) => (typeof process === 'number' ? Math.max(min, process + 1) : min),
      0,
    );
    this.#options = options;
    this.#limits = { ...defaultLimits, ...options.limits };
    this.#threads = threadsOf(clientThreads, nemeses, processMin);
    this.#performers = performersOf(options, this.#limits);
    const record = (entry: Entry): void => {
      options.record(entry);
      this.#counter.count(entry);
    };
    this.#recorder = new Recorder(clock, originNs, record, earlier.length);
    this.#calls = new OpenCalls({
      clock,
      abandonedMax: this.#limits.abandonedCallsMax,
      ended: (call, outcome) => this.#ended(call, outcome),
      failed: (error) => this.#fail(error),
    });
    this.#wakeTimer = new Alarm(clock, () => this.#dispatch());
  }

  interpret(generator: Generator, signal?: AbortSignal): Promise<Interpretation> {
    return new Promise((resolve, reject) => {
      if (this.#fatal !== undefined) throw this.#fatal.error;
      if (this.#run !== undefined) throw harnessError('the interpreter runs a generator already');
      const onAbort = () => this.#interrupt();
      signal?.addEventListener('abort', onAbort, { once: true });
      const cleanUp = () => signal?.removeEventListener('abort', onAbort);
      this.#run = { generator, ending: undefined, resolve, reject, cleanUp };
      if (signal?.aborted === true) this.#interrupt();
      else this.#dispatch();
    });
  }

  renewProcesses(): void {
    for (const thread of this.#threads.all) this.#threads.retire(thread);
  }

  setOperationTimeout(timeoutMs: number): void {
    for (const performer of this.#performers.values())
      if (performer instanceof ClientThread) performer.timeoutNs = timeoutMs * nsPerMs;
  }

  showStep(step: ShownStep): void {
    this.#counter.step = step;
    this.onStep?.();
  }

  markPhase(name: string, value: unknown = null): void {
    this.#recorder.mark(name, value);
    this.#counter.phase = name;
    this.#counter.step = undefined;
  }

  note(name: string, value: unknown = null): void {
    if (this.#disposed) return;
    try {
      this.#recorder.mark(name, value);
    } catch (error) {
      this.#fail(error);
    }
  }

  progress(): Progress {
    return this.#counter.snapshot();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#interrupt();
    this.#calls.abandonAll('interrupted');
    this.#disposed = true;
    const closed = Promise.all([...this.#performers.values()].map((each) => each.close()));
    await new Promise<void>((resolve) => {
      const cancel = this.#options.clock.after(this.#limits.interruptGraceMs * nsPerMs, resolve);
      void closed.then(() => {
        cancel();
        resolve();
      });
    });
  }

  /** Starts operations from the generator until none is due or no thread is free. */
  #dispatch(): void {
    const run = this.#run;
    if (run === undefined || this.#yielding) return;
    try {
      while (run.ending === undefined && this.#threads.free.length > 0) {
        if (this.#operationsThisTurn >= this.#limits.operationsPerTurnMax) return this.#yield();
        const nowNs = this.#recorder.nowNs();
        const step = run.generator.step(this.#threads.context(nowNs));
        if (step.kind === 'done') run.ending = 'done';
        else run.generator = step.next;
        if (step.kind === 'operation') this.#begin(step.operation);
        if (step.kind === 'pending') return this.#wait(nowNs, step.untilNs);
      }
    } catch (error) {
      this.#fail(error);
    }
    this.#finish();
  }

  #begin(operation: OperationSpec): void {
    const thread = operation.thread ?? this.#threads.free[0]!;
    if (!this.#threads.claim(thread))
      throw harnessError(
        `the generator chose thread ${thread} for ${operation.f}, which is not free`,
      );
    this.#operationsThisTurn += 1;
    const performer = this.#performers.get(thread)!;
    if (performer.endsProcess?.() === true) this.#threads.retire(thread);
    const process = this.#threads.processOf(thread);
    const { value } = operation;
    this.#record(process, operation, 'invoke', { value, error: undefined, node: performer.node });
    const startedNs = this.#recorder.nowNs();
    this.#calls.begin({ thread, process, operation, performer, startedNs });
  }

  /** Records the completion, and frees the thread, at once or after its back-off. */
  #ended(call: Call, outcome: RecordedCompletion): void {
    const { thread, process, operation, performer, startedNs } = call;
    try {
      const backOffNs = performer.ended(outcome, this.#recorder.nowNs() - startedNs);
      if (backOffNs === 0 && performer.isReady?.() !== false) this.#threads.release(thread);
      else this.#backOff(thread, backOffNs);
      this.#record(process, operation, outcome.type, outcome);
      if (outcome.type === 'info') this.#threads.retire(thread);
    } catch (error) {
      this.#fail(error);
    }
    this.#dispatch();
  }

  /** Records an entry, and updates the generator with it. */
  #record(
    process: ProcessId,
    operation: OperationSpec,
    type: EntryType,
    rest: Pick<RecordedCompletion, 'value' | 'error' | 'node' | 'requests'>,
  ): void {
    const entry = this.#recorder.record(process, operation, type, rest);
    const run = this.#run!;
    run.generator = run.generator.update(this.#threads.context(entry.timeNs), entry);
  }

  /**
   * The generator has nothing yet. Sets a timer if it names a time; otherwise only a completion can
   * wake it.
   */
  #wait(nowNs: number, untilNs: number | undefined): void {
    if (untilNs !== undefined && untilNs > nowNs)
      this.#wakeTimer.at(this.#options.originNs + untilNs);
    else if (this.#calls.size === 0 && this.#threadsBackingOff === 0)
      throw harnessError('the generator waits for a completion while no operation is open');
  }

  /** Frees the thread after a pause, and only once it is ready. */
  #backOff(thread: ThreadId, backOffNs: number): void {
    this.#threadsBackingOff += 1;
    this.#options.clock.after(backOffNs, () => {
      this.#threadsBackingOff -= 1;
      if (!this.#disposed && this.#performers.get(thread)!.isReady?.() === false)
        return this.#backOff(thread, readyPollNs);
      this.#threads.release(thread);
      this.#dispatch();
    });
  }

  /**
   * Resumes dispatching in the next turn of the event loop. Throws if too many turns pass while the
   * clock stands still.
   */
  #yield(): void {
    const atNs = this.#recorder.nowNs();
    this.#lastTurn = { atNs, count: atNs === this.#lastTurn.atNs ? this.#lastTurn.count + 1 : 1 };
    if (this.#lastTurn.count > this.#limits.turnsPerMomentMax)
      throw harnessError(
        'operations keep completing while the clock does not advance',
        'a client that returns at once, without its node, must wait briefly between operations',
      );
    this.#yielding = true;
    this.#options.clock.after(0, () => {
      this.#yielding = false;
      this.#operationsThisTurn = 0;
      this.#dispatch();
    });
  }

  /** Begins no more operations, and abandons the open ones after a grace period. */
  #interrupt(): void {
    const run = this.#run;
    if (run === undefined || run.ending === 'interrupted') return;
    run.ending = 'interrupted';
    const graceNs = this.#limits.interruptGraceMs * nsPerMs;
    if (this.#calls.size > 0)
      this.#cancelGrace = this.#options.clock.after(graceNs, () =>
        this.#calls.abandonAll('interrupted'),
      );
    this.#finish();
  }

  /** Resolves the run if it is ending and no operation is open. */
  #finish(): void {
    const run = this.#run;
    if (run?.ending === undefined || this.#calls.size > 0) return;
    this.#endRun();
    run.resolve({ ended: run.ending });
  }

  #fail(error: unknown): void {
    this.#fatal ??= { error };
    const run = this.#run;
    this.#endRun();
    run?.reject(error);
  }

  #endRun(): void {
    this.#run?.cleanUp();
    this.#run = undefined;
    this.#cancelGrace?.();
    this.#wakeTimer.cancel();
    this.#calls.drop();
  }
}

function performersOf(
  options: InterpreterOptions,
  limits: InterpreterLimits,
): ReadonlyMap<ThreadId, Performer> {
  const { clientThreads, nemeses, operationTimeoutMs, applyNemesis } = options;
  const performers = new Map<ThreadId, Performer>();
  for (let thread = 0; thread < clientThreads; thread++)
    performers.set(thread, new ClientThread(thread, operationTimeoutMs * nsPerMs, options, limits));
  for (const family of nemeses)
    performers.set(
      `nemesis:${family}`,
      new NemesisThread(
        family,
        limits.nemesisTimeoutMs * nsPerMs,
        applyNemesis,
        options.recordsNemesisBugs,
      ),
    );
  return performers;
}
