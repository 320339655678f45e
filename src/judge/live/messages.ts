/** What the process of the live judge and its parent tell each other. */
import type { CheckerSpec } from '../../core/seams/checker.ts';

export interface LiveRequest {
  /** The folder of a run whose load has begun. */
  readonly folder: string;
  readonly nodes: number;
  readonly checks: readonly CheckerSpec[];
  /** Report each kind of violation, not only the first violation of each check. */
  readonly everyKind?: boolean;
}

export interface Violation {
  readonly checker: string;
  /** The type of the finding. */
  readonly type: string;
  readonly summary: string;
}
