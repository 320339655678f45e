/** What the controller and the tracer say to each other. Settings are those of `settings.ts`. */
import type { NodeId } from '../../core/model/ids.ts';

/** The names of the launcher's process, before and after it has permitted the tracer to attach. */
export const launcherName = 'dsp-clocks';
export const waitingName = 'dsp-waiting';

/** Calls run one at a time, in order. */
export interface TracerApi {
  set(node: NodeId, settings: Buffer): void;
  attach(node: NodeId, leader: number): Promise<void>;
  read(): Promise<readonly ProcessClock[]>;
}

/** `denied`: this user may not trace it. `foreign`: it has no vDSO of 64 bits. */
export type Obstacle = 'denied' | 'foreign';

/** A live process of a node. */
export interface ProcessClock {
  readonly node: NodeId;
  readonly name: string;
  /** As read from its memory; undefined if it has the kernel's own clock. */
  readonly settings: Buffer | undefined;
  readonly obstacle: Obstacle | undefined;
}

/** Sent when the tracer cannot continue without making a node behave as on no real host. */
export interface TracerFailure {
  readonly why: string;
  readonly hint: string;
}

export const otherFaults = 'leave the nemesis clock out for this system';
