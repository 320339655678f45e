/** The handle that a runtime returns for each node that it starts. */
import type { NodeId } from '../core/model/ids.ts';
import type { NodeState } from '../core/seams/runtime.ts';
import type { NodeAddress } from '../core/seams/system.ts';

/** The status of a node whose launcher has failed, which ends the run with an error. */
export const notLaunched = 'not launched';

/** A node that has been started and may not be ready yet. */
export interface RunningNode {
  readonly isContainer?: true;
  /** The address at which the controller reaches it, without a link. */
  readonly address: NodeAddress;
  /** Resolves with the exit status when it has ended: `exit code 3`, `SIGKILL`. */
  readonly ended: Promise<string>;
  /** Looked up at each call, never cached. */
  state(): Promise<NodeState>;
  /** Resolves when all its processes have ended. */
  kill(): Promise<void>;
  /**
   * Sends a signal to its main process only, as a container runtime does, and resolves with its
   * name. The default is SIGTERM, or the STOPSIGNAL of its image.
   */
  signal(name: string | undefined): Promise<string>;
  /** After its end: the number of processes that its main process left running, where known. */
  orphans?(): number;
  pause(): Promise<void>;
  resume(): Promise<void>;
  /** Rejects while a starting node fails its health check. */
  checkHealth?(): Promise<void>;
  /** Probes a node whose process dsp cannot see. */
  probe?(): Promise<boolean>;
  /** Added to the time that it has to become ready. */
  readonly startPeriodMs?: number;
  /** The CPU time that its processes have used. Absent in virtual time. */
  cpuSeconds?(): Promise<number>;
  /** What it has logged; by default read from the files of its output. */
  output?(): string;
}

/** Starts a stopped node on its existing disk. */
export type Launch = (node: NodeId) => Promise<RunningNode>;
