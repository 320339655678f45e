/**
 * Replaces the process's listeners for errors that nothing catches. Node.js calls every listener
 * for every error, and the command line's listener ends the process.
 */
import { inspect } from 'node:util';

export type UncaughtEvent = 'uncaughtException' | 'unhandledRejection';

/** `more` is what Node.js gives beside the error: its origin, or the rejected promise. */
type Listener = (thrown: unknown, more: unknown) => void;

const events: readonly UncaughtEvent[] = ['uncaughtException', 'unhandledRejection'];

/**
 * Returns a function that makes `handle` the only listener until the result is disposed of. With
 * several users at a time, the last one restores the others. Errors for which `handle` returns
 * false go to the original listeners.
 */
export function uncaughtListener(
  handle: (event: UncaughtEvent, thrown: unknown, more: unknown) => boolean,
): () => Disposable {
  let users = 0;
  const others = new Map<UncaughtEvent, readonly Listener[]>();
  const own = events.map((event) => {
    const listener: Listener = (thrown, more) => {
      if (!handle(event, thrown, more)) passOn(event, others.get(event)!, thrown, more);
    };
    return [event, listener] as const;
  });
  const restore = (): void => {
    users -= 1;
    if (users > 0) return;
    for (const [event, listener] of own) {
      process.off(event, listener);
      for (const other of others.get(event)!) process.on(event, other);
    }
  };
  return () => {
    users += 1;
    if (users === 1)
      for (const [event, listener] of own) {
        others.set(event, process.listeners(event as 'exit') as Listener[]);
        process.removeAllListeners(event);
        process.on(event, listener);
      }
    return { [Symbol.dispose]: restore };
  };
}

function passOn(
  event: UncaughtEvent,
  listeners: readonly Listener[],
  thrown: unknown,
  more: unknown,
): void {
  if (listeners.length > 0) for (const listener of listeners) listener(thrown, more);
  else if (event === 'unhandledRejection') throw thrown;
  else endProcess(thrown);
}

/** As Node.js does without a listener. To throw here would end it with the status of a bad one. */
function endProcess(thrown: unknown): never {
  process.stderr.write(`Uncaught ${inspect(thrown)}\n`);
  process.exit(1);
}
