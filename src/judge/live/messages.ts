/** The messages between the live judge's process and its parent. */
import type { CheckerSpec } from '../../core/seams/checker.ts';
import type { ClusterSize } from '../../core/model/topology.ts';

/** `judge-now` is answered with `judged`, after the violations of all that is on disk. */
export type ToLiveJudge = LiveRequest | 'judge-now';
export type FromLiveJudge = Violation | 'judged';

export interface LiveRequest extends ClusterSize {
  /** The folder of a run whose load has started. */
  readonly folder: string;
  readonly checks: readonly CheckerSpec[];
  /** Report each kind of violation, not only the first violation of each check. */
  readonly everyKind?: boolean;
}

export interface Violation {
  readonly checker: string;
  /** The type of the finding. */
  readonly type: string;
  readonly title?: string;
  readonly summary: string;
}
