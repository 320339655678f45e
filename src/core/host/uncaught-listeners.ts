/**
 * Temporarily replaces the process's listeners for uncaught errors. Adding a listener is not
 * enough, because Node.js calls all of them, and the command line's listener ends the process.
 */
import { inspect } from 'node:util';

export type UncaughtEvent = 'uncaughtException' | 'unhandledRejection';

/** `detail` is Node's second argument: the error's origin, or the rejected promise. */
type Listener = (thrown: unknown, detail: unknown) => void;

const events: readonly UncaughtEvent[] = ['uncaughtException', 'unhandledRejection'];

/**
 * Returns a function that makes `handle` the only listener until the result is disposed of. With
 * several users at a time, the last one restores the others. Errors for which `handle` returns
 * false go to the original listeners.
 */
export function uncaughtListener(
  handle: (event: UncaughtEvent, thrown: unknown, detail: unknown) => boolean,
): () => Disposable {
  let refCount = 0;
  const originals = new Map<UncaughtEvent, readonly Listener[]>();
  const replacements = events.map((event) => {
    const listener: Listener = (thrown, detail) => {
      if (!handle(event, thrown, detail)) forward(event, originals.get(event)!, thrown, detail);
    };
    return [event, listener] as const;
  });
  const restore = (): void => {
    refCount -= 1;
    if (refCount > 0) return;
    for (const [event, listener] of replacements) {
      process.off(event, listener);
      for (const other of originals.get(event)!) process.on(event, other);
    }
  };
  return () => {
    refCount += 1;
    if (refCount === 1)
      for (const [event, listener] of replacements) {
        originals.set(event, process.listeners(event as 'exit') as Listener[]);
        process.removeAllListeners(event);
        process.on(event, listener);
      }
    return { [Symbol.dispose]: restore };
  };
}

function forward(
  event: UncaughtEvent,
  listeners: readonly Listener[],
  thrown: unknown,
  detail: unknown,
): void {
  if (listeners.length > 0) for (const listener of listeners) listener(thrown, detail);
  else if (event === 'unhandledRejection') throw thrown;
  else endProcess(thrown);
}

/**
 * Mimics Node.js without a listener. Throwing here would give the exit code of a failed handler.
 */
function endProcess(thrown: unknown): never {
  process.stderr.write(`Uncaught ${inspect(thrown)}\n`);
  process.exit(1);
}
