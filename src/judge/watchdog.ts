/** Limits the time of synchronous code in this thread. */
import { Script } from 'node:vm';

/** A script can reach a function only through a global, and a new context is slow to create. */
const workKey = 'dsp.watched-work';

/**
 * Calls `work`, and returns false if it had to be interrupted. Its `catch` and `finally` blocks do
 * not run then. Each call starts a thread, which costs as much as checking a short history.
 */
export function finishesWithin(timeoutMs: number, work: () => void): boolean {
  Reflect.set(globalThis, Symbol.for(workKey), work);
  try {
    // The timeout of a script is Node's only way to interrupt code in the same thread.
    const script = new Script(`globalThis[Symbol.for('${workKey}')]()`);
    script.runInThisContext({ timeout: timeoutMs });
    return true;
  } catch (thrown) {
    if ((thrown as { code?: unknown }).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return false;
    throw thrown;
  } finally {
    Reflect.deleteProperty(globalThis, Symbol.for(workKey));
  }
}
