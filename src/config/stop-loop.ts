/**
 * Stops synchronous code that never ends, such as an endless loop at the top level of a
 * configuration. While it runs, no timer of its own thread can fire, so another thread waits and
 * stops it.
 */
import { isMainThread, Worker } from 'node:worker_threads';
import { userCallSiteIn } from './user-call-site.ts';

export interface LoopWatch extends Disposable {
  /** The line that was running when it was stopped; undefined if nothing was stopped. */
  stoppedAt(): string | undefined;
}

/**
 * Stops the code that this thread executes after `msMax`, unless it is disposed of earlier. The
 * event loop then continues. A synchronous call of another program, such as `execSync`, is not
 * interrupted.
 */
export function stopLoopAfter(msMax: number): LoopWatch {
  // Before it stops this thread, the worker stores this thread's stack in a global variable.
  const holder = globalThis as { [stackKey]?: string };
  delete holder[stackKey];
  // The inspector can only connect to the main thread.
  const watcher = isMainThread
    ? new Worker(workerSource, { eval: true, workerData: msMax + graceMs })
    : undefined;
  watcher?.unref();
  // If the thread fails, loops are not limited, but everything else works.
  watcher?.on('error', () => undefined);
  return {
    stoppedAt: () => userCallSiteIn(holder[stackKey]),
    [Symbol.dispose]: () => void watcher?.terminate(),
  };
}

/** Gives the timer in `importModule` time to fire first, for code that only waits. */
const graceMs = 500;

const stackKey = Symbol.for('dsp.stopped-stack');

/** Plain JavaScript, because a thread that loads TypeScript would also load a compiler. */
const workerSource = `
  const { workerData } = require('node:worker_threads');
  const { Session } = require('node:inspector');
  setTimeout(() => {
    const session = new Session();
    session.connectToMainThread();
    const expression = "globalThis[Symbol.for('dsp.stopped-stack')] = new Error().stack; 0";
    session.post('Runtime.evaluate', { expression });
    session.post('Runtime.terminateExecution');
  }, workerData);
`;
