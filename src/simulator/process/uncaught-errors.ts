/**
 * Handles uncaught exceptions and unhandled rejections while nodes run in this process: one in a
 * node's code ends that node, as it would end a real process.
 */
import { uncaughtListener } from '../../core/host/uncaught-listeners.ts';
import { currentProcess } from './node-process.ts';

/** Handles errors until it is disposed of. */
export const handleUncaughtErrors = uncaughtListener((event, thrown, more) => {
  const node = currentProcess();
  node?.crash(thrown, event === 'unhandledRejection' ? (more as Promise<unknown>) : undefined);
  return node !== undefined;
});
