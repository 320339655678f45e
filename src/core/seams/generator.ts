/**
 * The interface of a generator: a pure value that decides which operation comes next.
 *
 * A generator is immutable. `step` returns an operation together with the generator that continues
 * after it, or reports that there is none yet, or that the generator has ended. `update` returns
 * the generator that has taken an entry of the history into account. Randomness comes only from a
 * `Random` that is forked by the generator's own counter, so the same step gives the same result,
 * and tests need no cluster.
 */
import type { Entry, Key, ProcessId } from '../history/entry.ts';

/**
 * Runs one operation at a time: a client thread (0, 1, …) or the thread of a nemesis family. When
 * an operation of a client ends in `info`, its thread continues as a new process.
 */
export type ThreadId = number | `nemesis:${string}`;

/** An operation for a client or a nemesis. */
export interface OperationSpec {
  readonly f: string;
  readonly key?: Key;
  readonly value: unknown;
  /** The thread that must run it; any free one if absent. */
  readonly thread?: ThreadId;
  /** It follows the previous operation without a pause. The rate is kept on average. */
  readonly atOnce?: boolean;
}

/** The state of the run. Valid only during the call that it is passed to. */
export interface GeneratorContext {
  /** True time since the run's origin. */
  readonly timeNs: number;
  /** The threads that this generator may use: clients in ascending order, then nemeses. */
  readonly threads: readonly ThreadId[];
  /** The free threads, longest free first. */
  readonly free: readonly ThreadId[];
  /** The thread's current process. */
  processOf(thread: ThreadId): ProcessId;
  /** The thread of a process; undefined once the process is retired. */
  threadOf(process: ProcessId): ThreadId | undefined;
}

export type Step =
  | { readonly kind: 'operation'; readonly operation: OperationSpec; readonly next: Generator }
  /**
   * No operation yet: `step` is called again when an operation completes or at `untilNs`, whichever
   * is first. It may be called earlier, and is not called while no thread is free. An `untilNs` in
   * the past is ignored.
   */
  | { readonly kind: 'pending'; readonly untilNs?: number; readonly next: Generator }
  | { readonly kind: 'done' };

/** An immutable source of operations, which decides what is invoked next and when. */
export interface Generator {
  step(context: GeneratorContext): Step;
  /**
   * Called for every invocation and completion that is recorded. After `step` returned an
   * operation, the next call is for its invocation. A process whose operation ended in `info` is
   * retired only after this call, so at a completion `processOf` still returns the entry's process.
   */
  update(context: GeneratorContext, entry: Entry): Generator;
}
