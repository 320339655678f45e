/**
 * The interface of a linearizability engine, which searches for an order of one problem within
 * limits. `jit/jit.ts` is the default engine. `wgl.ts` is the reference, and both must give the
 * same verdicts.
 */
import type { Problem } from './problem.ts';

export type Engine = (
  problem: Problem,
  limits: SearchLimits,
  watch?: DeadEndListener,
) => SearchOutcome;

/** The limits of one search, which the engine checks inside its loop. */
export interface SearchLimits {
  readonly stepsMax: number;
  readonly memoryBytesMax: number;
  /** As a value of `performance.now()`. */
  readonly deadlineMs: number;
}

export type SearchOutcome =
  | {
      readonly kind: 'linearizable';
      /** Operations in the order in which they took effect, without optional ones that did not. */
      readonly order: Int32Array;
      readonly steps: number;
    }
  | {
      readonly kind: 'not-linearizable';
      /** The return that no order gets past; all events before it can be explained. */
      readonly furthestEvent: number;
      readonly steps: number;
    }
  | {
      readonly kind: 'exhausted';
      readonly by: 'steps' | 'time' | 'memory';
      /** The maximum number of required operations in any order tried so far. */
      readonly linearized: number;
      readonly steps: number;
    };

/** Called at every dead end, with the blocking event and the order up to there. */
export type DeadEndListener = (event: number, order: readonly number[]) => void;

interface Progress {
  /** The maximum number of required operations in any order tried so far. */
  linearizedMax(): number;
  /** An estimate of the search's memory. */
  bytes(): number;
}

/** Counts the steps of an engine, and checks the time and memory limits at every 64th. */
export function stepCounter(limits: SearchLimits, search: Progress) {
  let steps = 0;
  const exhausted = (by: 'steps' | 'time' | 'memory'): SearchOutcome => {
    return { kind: 'exhausted', by, linearized: search.linearizedMax(), steps };
  };
  return {
    spent: () => steps,
    /** Called before each step; returns the outcome if a limit is reached. */
    spend(): SearchOutcome | undefined {
      if (++steps > limits.stepsMax) return exhausted('steps');
      if ((steps & 63) !== 0) return undefined;
      if (performance.now() > limits.deadlineMs) return exhausted('time');
      if (search.bytes() > limits.memoryBytesMax) return exhausted('memory');
      return undefined;
    },
  };
}
