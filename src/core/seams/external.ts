/**
 * The interfaces for what dsp uses but does not own: nodes that already run, and faults that a
 * user's commands or code inject. Such faults outlast the run unless they are undone, so a ledger
 * tracks them. Each is verified by reading its state back.
 */
import type { Address } from './node.ts';

/** Program and arguments; no shell reads them. */
export type Command = readonly string[];

export const nodeCommandNames = ['kill', 'start', 'pause', 'resume'] as const;
export type NodeCommandName = (typeof nodeCommandNames)[number];

/** A node that dsp does not start, and leaves running. */
export interface ExternalNode extends Address {
  /** `host:port`. */
  readonly endpoint: string;
  readonly commands: Readonly<Partial<Record<NodeCommandName, Command>>>;
  /** The timeout of a command, and separately of its effect. */
  readonly timeoutMs: number;
}

export interface ExternalFault {
  /** Unique among the faults that can be active together: `kill of n1`. */
  readonly name: string;
  /** How long `apply` or `undo` may take to have an effect. */
  readonly timeoutMs: number;
  apply(): Promise<void>;
  undo(): Promise<void>;
  /** Reads the real state. Rejects if that is not possible at the moment. */
  isActive(): Promise<boolean>;
  /** What `undo` runs, or a description of it for people. */
  readonly undoneBy: Command | string;
  /** The errors for a step that succeeded, but whose effect was not read back. */
  readonly noEffect: (step: 'apply' | 'undo', lastError: unknown) => Error;
  /** Whether another fault explains why a step has just failed. */
  isDisturbed?(): Promise<boolean>;
}

/** Tracks the external faults of a run, so that each is undone before the run ends. */
export interface FaultLedger {
  /**
   * Whether the fault is active even before it is injected. Rejects like `inject` if its state
   * cannot be read.
   */
  isActiveAlready(fault: ExternalFault): Promise<boolean>;
  /** Resolves when the fault was read back. After a rejection it must still be undone. */
  inject(fault: ExternalFault): Promise<void>;
  /** Resolves when the fault is gone, and at once if there is none of this name. */
  undo(name: string): Promise<void>;
  /** Undefined once it is undone. `attempted`: it has never been read back. */
  state(name: string): 'active' | 'attempted' | undefined;
  /** Undoes everything, and refuses new faults. Rejects if something is left. */
  undoAll(): Promise<void>;
  /** Resolves with the standard output. `label` names the command in the log and in errors. */
  run(label: string, command: Command, timeoutMs: number): Promise<string>;
  /** Aborts when a step has failed or done nothing, which ends the run with an error. */
  readonly failed: AbortSignal;
}
