/**
 * The action for which a program's code runs, and the application's frames that led there.
 *
 * Both travel in the async context. A library usually writes to its socket long after those frames
 * have left the stack, so they are noted whenever the application creates a promise.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { Conversation, Owner, Recording, Reply } from './conversation.ts';
import type { ApplicationFrames } from './frames.ts';

/** The state of one traced simulation. */
export interface Tracer extends Recording {
  /** Stacks are slow, so only these actions get frames. */
  readonly wanted: Set<number>;
  /** While this is positive, each new action becomes a wanted one. */
  spareStacks: number;
  readonly frames: ApplicationFrames;
  /** By the port of the end that dialled. */
  readonly conversations: Map<number, Conversation>;
}

export interface Cause extends Owner {
  readonly tracer: Tracer;
  /** The reply, or the failure, that a driver is handling. */
  readonly handling?: Reply | undefined;
}

/** Empty unless calls are traced. */
export const causes = new AsyncLocalStorage<Cause>();

/** Passes the application's frames on the stack, if any, to all that is started from here on. */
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
