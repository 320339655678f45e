/**
 * The interface through which the traces and assertions of containers reach the run's folder.
 * `open-node-files.ts` chooses the implementation.
 */
import type { NodeId } from '../../core/model/ids.ts';
import type { Assertions } from '../../core/seams/assertions.ts';

/** Disposal must follow the end of all nodes. It throws if their files are not complete. */
export interface NodeFiles extends AsyncDisposable {
  readonly assertions: Assertions;
  /** What to mount for the node's trace: a folder of this host, or a volume. */
  traceFolder(node: NodeId): string;
  /** What to mount for the results of the node's assertions, in the same form. */
  assertionsFolder(node: NodeId): string;
  /** Must be called before each start of the node, while it is down. */
  beforeStart(node: NodeId): Promise<void>;
  /** Aborted when the files can no longer be fetched. */
  readonly lost: AbortSignal;
}
