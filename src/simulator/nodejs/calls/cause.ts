/**
 * The action for which a program's code runs, and the line of the user's code that led there.
 *
 * Both travel in the async context. A library usually writes to its socket long after the user's
 * line has left the stack, so the line is noted whenever it creates a promise.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { relative } from 'node:path';
import { isDspFile } from '../../../core/host/origin.ts';
import type { Statement } from '../../../core/findings/statements.ts';
import type { Writable } from '../../../core/data/writable.ts';
import type { Conversation, TracedCall } from './conversation.ts';

/** The state of one traced simulation. */
export interface Tracer {
  readonly wanted: ReadonlySet<number>;
  nowNs: () => number;
  /** The calls that have belonged to a wanted action at some time. */
  readonly calls: Set<TracedCall>;
  /** By the port of the end that dialled. */
  readonly conversations: Map<number, Conversation>;
  /** The number of promises that actions have created. */
  promises: number;
  /** All statements of the databases, and the number of connections to them. */
  readonly statements: TracedStatement[];
  connections: number;
}

/** The action and the place are those of its call, which may change until the call has ended. */
export interface TracedStatement extends Writable<Omit<Statement, 'action' | 'place'>> {
  readonly call: TracedCall | undefined;
}

export interface Cause {
  readonly tracer: Tracer;
  readonly action?: number | undefined;
  readonly place?: string | undefined;
  /** The call whose reply, or whose failure, is being handled. */
  readonly handling?: { readonly call: TracedCall; readonly atNs: number } | undefined;
}

/** Empty unless calls are traced. */
export const causes = new AsyncLocalStorage<Cause>();

/** Makes the user's line on the stack, if any, the place of all that is started from here on. */
export function notePlace(): Cause | undefined {
  const cause = causes.getStore();
  const place = cause && placeOnStack(cause);
  if (place === undefined || place === cause!.place) return cause;
  const noted = { ...cause!, place };
  causes.enterWith(noted);
  return noted;
}

const framesMax = 40;

/** `server.js:40`. Stacks are slow, so only wanted actions have places. */
export function placeOnStack({ tracer, action }: Cause): string | undefined {
  if (action === undefined || !tracer.wanted.has(action)) return undefined;
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = framesMax;
  const stack: unknown = new Error('the place of a call').stack;
  Error.stackTraceLimit = stackTraceLimit;
  // Async frames may be those of a middleware that waits for the whole handler.
  for (const [, path, line] of String(stack).matchAll(syncFrame))
    if (!path!.includes('/node_modules/') && !isDspFile(path!) && !path!.includes('\0'))
      return `${relative(process.cwd(), path!)}:${line}`;
  return undefined;
}

const syncFrame = /^ +at (?!async )(?:.*? \()?(\/.*?):(\d+):\d+\)?$/gm;
