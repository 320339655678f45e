/** What the controller and the tracer say to each other. Settings are those of `settings.ts`. */
import type { NodeId } from '../../core/model/ids.ts';

/** The names of the launcher's process, before and after it has permitted the tracer to attach. */
export const launcherName = 'dsp-clocks';
export const waitingName = 'dsp-waiting';

/** Each request has one reply, in the same order. */
export type Request =
  | { readonly type: 'set'; readonly node: NodeId; readonly settings: Buffer }
  | { readonly type: 'attach'; readonly node: NodeId; readonly leader: number }
  | { readonly type: 'read' };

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

export type Message =
  /** `processes` is empty except after `read`. */
  | { readonly type: 'reply'; readonly processes: readonly ProcessClock[] }
  /** The tracer cannot go on without making a node behave as it would on no real host. */
  | { readonly type: 'failure'; readonly why: string; readonly hint: string };

export const otherFaults = 'leave the nemesis clock out for this system';
