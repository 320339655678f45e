/**
 * Enforces the budget of a check from inside its loops: every loop over data that grows with the
 * history reports its progress to the meter, and every large array its size. The exception that
 * ends the work becomes `unknown (budget)`.
 */
import type { Budget } from '../src/core/seams/checker.ts';

export interface Meter {
  /** Counts work; periodically checks the time. */
  step(count?: number): void;
  /** Charges the memory of an array that is kept. Call it before allocating. */
  take(bytes: number): void;
  /** Checks that a temporary array fits into the remaining memory, without charging it. */
  room(bytes: number): void;
  /** Describes the work that follows, for the message about where the budget ended. */
  stage(doing: string): void;
}

/** Thrown inside a check whose budget is spent; everything found until then still counts. */
export class BudgetEnded extends Error {
  override readonly name = 'BudgetEnded';
}

/** Starts counting immediately. */
export function meterOf({ timeMsMax, memoryBytesMax }: Budget): Meter {
  // All meters share the same method functions instead of closures. The JIT can then keep a
  // checker's loops optimised from one history to the next.
  const meter: RunningMeter = {
    deadlineMs: performance.now() + timeMsMax,
    bytesLeft: memoryBytesMax,
    doing: 'reading the history',
    steps: 0,
    step,
    take,
    room,
    stage,
  };
  return meter;
}

interface RunningMeter extends Meter {
  readonly deadlineMs: number;
  bytesLeft: number;
  doing: string;
  steps: number;
}

function step(this: RunningMeter, count = 1): void {
  this.steps += count;
  if (this.steps < stepsPerClockCheck) return;
  this.steps = 0;
  if (performance.now() > this.deadlineMs) throw ended('time', this);
}

function take(this: RunningMeter, bytes: number): void {
  this.bytesLeft -= bytes;
  this.room(0);
}

function room(this: RunningMeter, bytes: number): void {
  if (bytes > this.bytesLeft) throw ended('memory', this);
}

function stage(this: RunningMeter, doing: string): void {
  this.doing = doing;
  // Forces a look at the clock.
  this.step(stepsPerClockCheck);
}

const ended = (by: 'time' | 'memory', { doing }: RunningMeter): BudgetEnded =>
  new BudgetEnded(`the ${by} budget ended while ${doing}`);

/**
 * The time is checked only once in this many steps, because reading the clock is slower than most.
 */
const stepsPerClockCheck = 4096;

/**
 * Returns the results so far and as many more as the budget allows. Without any results so far, the
 * exception is rethrown.
 */
export function extendWithinBudget<Found>(
  found: readonly Found[],
  more: () => readonly Found[],
): Found[] {
  try {
    return [...found, ...more()];
  } catch (thrown) {
    if (!(thrown instanceof BudgetEnded) || found.length === 0) throw thrown;
    return [...found];
  }
}
