/** The protocol between the controller and the clock tracer. `settings.ts` encodes the settings. */
import type { NodeId } from '../../core/model/ids.ts';

/** The names of the launcher's process, before and after it has permitted the tracer to attach. */
export const launcherName = 'dsp-clocks';
export const waitingName = 'dsp-waiting';

/** Calls run one at a time, in order. */
export interface TracerApi {
  set(node: NodeId, settings: Buffer): void;
  attach(node: NodeId, leader: number): Promise<void>;
  read(): Promise<readonly ProcessClock[]>;
  /**
   * Makes the thread's current system call return late, or says why it cannot. The caller must keep
   * the thread in that call until then: in another one, the interruption could cause EINTR.
   */
  delayReturn(thread: number, delayMs: number): string | undefined;
}

/**
 * Why a process's clock cannot be skewed. `denied`: this user may not trace it. `foreign`: it has
 * no 64-bit vDSO.
 */
export type Obstacle = 'denied' | 'foreign';

/** The clock of one live process of a node. */
export interface ProcessClock {
  readonly node: NodeId;
  readonly pid: number;
  readonly name: string;
  /** Read back from the process's memory. Undefined if the process uses the kernel's clock. */
  readonly settings: Buffer | undefined;
  readonly obstacle: Obstacle | undefined;
}

/** Sent when the tracer cannot continue without causing behaviour that no real host would show. */
export interface TracerFailure {
  readonly why: string;
  readonly hint: string;
}

export const omitClockNemesisHint = 'leave the nemesis clock out for this system';
