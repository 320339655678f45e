/** The runtime's interface for crashes in a first start, when a node fills an empty data folder. */
import type { CrashPoint } from '../faults/crash-point.ts';
import type { CrashState } from '../faults/crash-state.ts';
import type { PowerLoss } from '../faults/power-loss.ts';
import type { NodeId } from '../model/ids.ts';

/** What a node did to its disk from its first launch to the end of the set-up. */
export interface FirstStart {
  /** Those of the server, which is the program that listens, in their order. */
  readonly points: readonly FirstStartPoint[];
  /** The number of points of other programs, such as a start script or `initdb`. */
  readonly scriptPoints: number;
  /** Another program has looked into the folder, so it may decide how the server starts. */
  readonly hasScript: boolean;
}

export interface FirstStartPoint extends CrashPoint {
  readonly states: readonly CrashState[];
  /** The changes before it, except syncs. A kill leaves the same files where this is equal. */
  readonly changes: number;
  /** The node was ready already, so `setUp` or a later node may have caused the call. */
  readonly isLate: boolean;
}

/** Asks a runtime to crash one node of a new cluster, and then to keep launching it. */
export interface FirstStartCrash {
  readonly node: NodeId;
  readonly point: CrashPoint;
  /** The name of a crash state, or `emptied`. */
  readonly state: string;
  /** Called with the state that the crash has left. */
  onCrash(state: string, loss: Partial<PowerLoss>): void;
  /** Called for each exit of the node after the crash. */
  onExit(how: string, error: string | undefined): void;
}

/** Instead of a crash state: all files are removed after the crash. */
export const emptied = 'emptied';
