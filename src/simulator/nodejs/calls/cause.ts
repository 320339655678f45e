/**
 * Tracks which action (one numbered operation of the test's clients) a program's code is running
 * for, and which of the application's stack frames led there. Together these are the `Cause`.
 *
 * The cause travels in the async context. A library usually writes to its socket long after those
 * frames have left the stack, so they are captured whenever the application creates a promise.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { Conversation, CallOwner, Recording, Reply } from './conversation.ts';
import type { ApplicationFrames } from './frames.ts';

/** The state of one traced simulation. */
export interface Tracer extends Recording {
  /** The numbers of the actions that get stack frames. Capturing a stack is too slow for all. */
  readonly wanted: Set<number>;
  /** The remaining budget of stack captures. While it is positive, new actions join `wanted`. */
  spareStacks: number;
  readonly frames: ApplicationFrames;
  /** The traced connections, by the port of the end that dialled. */
  readonly conversations: Map<number, Conversation>;
}

export interface Cause extends CallOwner {
  readonly tracer: Tracer;
  /** The reply, or the failure, that a database driver or other client is handling right now. */
  readonly handling?: Reply | undefined;
}

/** The cause of the running code. Empty unless the run is being traced by `traceCalls`. */
export const causes = new AsyncLocalStorage<Cause>();

/** Stores the application's current frames, if any, in the async context, and returns the cause. */
export function captureFrames(): Cause | undefined {
  const cause = causes.getStore();
  const frames = cause && framesOnStack(cause);
  if (frames !== undefined) causes.enterWith({ ...cause!, frames });
  return causes.getStore();
}

/** Captures the application's frames, if the action is wanted. Each call uses up budget. */
export function framesOnStack({ tracer, action }: Cause): CallOwner['frames'] {
  if (action === undefined) return undefined;
  if (tracer.spareStacks > 0) tracer.wanted.add(action);
  tracer.spareStacks -= 1;
  return tracer.wanted.has(action) ? tracer.frames.onStack() : undefined;
}
