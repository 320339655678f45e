/**
 * Handles uncaught exceptions and unhandled rejections while nodes run in this process: one in a
 * node's code ends that node, as it would end a real process.
 */
import { uncaughtListener } from '../../core/host/uncaught-listeners.ts';
import { currentProcess } from './node-process.ts';

/**
 * Installs the handler until the result is disposed of. For errors outside of nodes the callback
 * returns false, which passes them to the original listeners.
 */
export const handleUncaughtErrors = uncaughtListener((event, thrown, promiseOrOrigin) => {
  const node = currentProcess();
  node?.crash(
    thrown,
    event === 'unhandledRejection' ? (promiseOrOrigin as Promise<unknown>) : undefined,
  );
  return node !== undefined;
});
