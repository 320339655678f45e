/**
 * Consistent Core: a few nodes that run consensus coordinate many that do not. The core stores
 * which node owns what; the data never pass through it.
 *
 * So a cluster can lose its core and keep working. What a data node may do without the core depends
 * on what other nodes may have been instructed to do in the meantime:
 *   n4 owns a partition and is cut off from the core. No other node can have got the partition,
 *     because only n4 gives it away. So n4 serves it.
 *   n4 was instructed to give the partition to n5, long ago. The core may have given up on n4 and
 *     planned something else. So n4 neither gives nor takes without a live lease.
 */
import type { Random } from '../../../src/core/random.ts';
import { backoff } from '../single-socket-channel/backoff.ts';

/** What a data node may do. `isHeld`: whether its lease in the core is alive. */
export interface Permissions {
  mayServe(isHeld: boolean): boolean;
  mayReassign(isHeld: boolean): boolean;
}

export const permissions: Permissions = {
  mayServe: () => true,
  mayReassign: (isHeld) => isHeld,
};

/**
 * What a data node does after losing the core. Other nodes lost it too and all reconnect at the
 * same moment, so they must not all request everything at once.
 */
export interface Reconnection {
  delayMs(): number;
  /** Called when the core responds. */
  reached(): void;
  /** The revision to resume after; undefined to read everything again. */
  resumeAfter(revision: number): number | undefined;
}

export type MakeReconnection = (random: Random) => Reconnection;

/** Doubles the delay after each attempt, with jitter, and requests only what is new. */
export const reconnection: MakeReconnection = (random) => {
  const delay = backoff(random, { delayMsMin: 20, delayMsMax: 1000 });
  return {
    delayMs: () => delay.next(),
    reached: () => delay.reset(),
    resumeAfter: (revision) => revision,
  };
};
