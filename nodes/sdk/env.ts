/**
 * Env: everything outside itself that a node program may use.
 *
 * Node programs use no clock, timer, random number, socket or file except through Env. So the same
 * program runs as a real process (`host/`) and under the simulator (`src/simulator`), where a
 * seed repeats a run. Frames of one connection arrive in order, and operations on one file take
 * effect in order. Anything else may happen in any order, at any time.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { Random } from '../../src/core/random.ts';
import type { Cancel, MonotonicTimeMs, WallTimeMs } from '../../src/core/time.ts';
import type { TraceEventName, TraceEvents } from '../../src/core/model/trace.ts';
import type { Files } from './files.ts';
import type { Network } from './network.ts';

export type { MonotonicTimeMs } from '../../src/core/time.ts';

export interface Env {
  readonly node: NodeId;
  /** The date according to this node. It may be wrong and may jump: never use it for timeouts. */
  wallNow(): WallTimeMs;
  /** Never goes back. Use it for durations and timeouts. */
  monotonicNow(): MonotonicTimeMs;
  /** Calls back once, after `delayMs` of monotonic time or later, and never before it returns. */
  after(delayMs: number, callback: () => void): Cancel;
  readonly random: Random;
  readonly network: Network;
  readonly files: Files;
  /** Records an event for the checkers. Env adds the true time, which the node does not know. */
  trace<Name extends TraceEventName>(event: Name, fields: TraceEvents[Name]): void;
  /** Writes one line to the node's log, which is meant for people. */
  log(line: string): void;
  /** Writes everything that was traced, then ends the node with this exit status. */
  exit(status: number): void;
}
