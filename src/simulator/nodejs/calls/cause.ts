/**
 * Tracks which action a program's code is running for, and which of the application's stack frames
 * led there. Together these are the `Cause`.
 *
 * The cause travels in the async context. A library usually writes to its socket long after those
 * frames have left the stack, so they are captured whenever the application creates a promise.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { Conversation, Owner, Recording, Reply } from './conversation.ts';
import type { ApplicationFrames } from './frames.ts';

/** The state of one traced simulation. */
export interface Tracer extends Recording {
  /** Capturing a stack is slow, so only these actions get frames. */
  readonly wanted: Set<number>;
  /** The remaining budget of stack captures. While it is positive, new actions join `wanted`. */
  spareStacks: number;
  readonly frames: ApplicationFrames;
  /** The traced connections, by the port of the end that dialled. */
  readonly conversations: Map<number, Conversation>;
}

export interface Cause extends Owner {
  readonly tracer: Tracer;
  /** The reply, or the failure, that a driver is handling. */
  readonly handling?: Reply | undefined;
}

/** Empty unless calls are traced. */
export const causes = new AsyncLocalStorage<Cause>();

/** Stores the application's current frames, if any, in the async context, and returns the cause. */
export function noteFrames(): Cause | undefined {
  const cause = causes.getStore();
  const frames = cause && framesOnStack(cause);
  if (frames !== undefined) causes.enterWith({ ...cause!, frames });
  return causes.getStore();
}

export function framesOnStack({ tracer, action }: Cause): Owner['frames'] {
  if (action === undefined) return undefined;
  if (tracer.spareStacks-- > 0) tracer.wanted.add(action);
  return tracer.wanted.has(action) ? tracer.frames.onStack() : undefined;
}
