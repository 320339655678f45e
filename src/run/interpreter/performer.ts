/**
 * How a thread of the interpreter, a client's or a nemesis's, performs an operation and reports its
 * outcome.
 *
 * A performer has one operation at a time. When the interpreter abandons one, the performer reports
 * its known outcome and must not continue with it: its signal is aborted, and the result of its
 * promise is ignored.
 */
import type { NodeId } from '../../core/model/ids.ts';
import type { ProcessId } from '../../core/history/entry.ts';
import type { OperationSpec } from '../../core/seams/generator.ts';

/** A completion as it is recorded. */
export interface RecordedCompletion {
  readonly type: 'ok' | 'fail' | 'info';
  readonly value: unknown;
  readonly error: string | undefined;
  readonly node: NodeId | undefined;
  readonly requests?: readonly string[] | undefined;
}

export type AbandonReason = 'timeout' | 'interrupted';

/** Stops the operation's timeout. The returned function starts it again from zero. */
export type SuspendTimeout = () => () => void;

export interface Performer {
  readonly timeoutNs: number;
  /** The node that it will use, if known in advance. */
  readonly node: NodeId | undefined;
  /** Called before each operation: whether the operation needs a new process. */
  endsProcess?(): boolean;
  /** Rejects only for a harness error. */
  perform(
    operation: OperationSpec,
    process: ProcessId,
    signal: AbortSignal,
    suspendTimeout?: SuspendTimeout,
  ): Promise<RecordedCompletion>;
  /** The outcome to record for an operation that is abandoned at this time. */
  abandon(operation: OperationSpec, reason: AbandonReason): RecordedCompletion;
  /**
   * Called with every recorded outcome and its duration. Returns how long the thread must pause.
   */
  ended(outcome: RecordedCompletion, durationNs: number): number;
  /** Polled after the pause; the thread stays paused until it returns true. */
  isReady?(): boolean;
  close(): Promise<void>;
}
