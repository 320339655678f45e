/** The signature of a handler of FUSE requests, and the state that handlers share. */
import type { DiskCall } from '../../../../core/faults/crash-point.ts';
import type { LinePoints } from '../../lines/line-points.ts';
import type { CallWatch } from '../calls/call-watch.ts';
import type { CrashTrap } from '../crash-trap.ts';
import type { ImageTrap } from '../images/image-trap.ts';
import type { SlowSyncs } from '../slow-syncs.ts';
import type { SyncWatch } from '../sync-watch.ts';
import type { Volume } from '../volume.ts';
import type { OperationName, FuseRequest } from './protocol.ts';
import type { SynchronousWrites } from './synchronous-writes.ts';

/** Returns the body of the reply, or throws an `OperationError`. */
export type Operation = (served: FuseContext, request: FuseRequest) => Reply | Promise<Reply>;

export type Operations = Partial<Readonly<Record<OperationName, Operation>>>;

type Reply = Uint8Array | void;

/** The state of one mounted file system, which is passed to every handler. */
export interface FuseContext {
  readonly volume: Volume;
  readonly syncWatch: SyncWatch;
  readonly slowSyncs: SlowSyncs;
  readonly synchronousWrites: SynchronousWrites;
  readonly crashTrap: CrashTrap;
  readonly imageTrap: ImageTrap;
  readonly calls: CallWatch;
  readonly lines: LinePoints;
  /** Counts the request, and returns its name if it is a call that points refer to. */
  readonly observe: (request: FuseRequest) => DiskCall | undefined;
  /** The names in each open folder, by its handle. */
  readonly openFolders: Map<number, readonly string[]>;
  readonly nowMs: () => number;
  /** Calls `sync` after the disk's sync latency, unless the caller is killed first. */
  readonly afterSync: (request: FuseRequest, sync: () => void) => Promise<void> | void;
  /** Called when the thread that waits for the request with this id gets a signal. */
  readonly onSignal: (request: bigint) => void;
}
