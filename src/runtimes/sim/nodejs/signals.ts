/**
 * Signals to a simulated program. Many handlers only close the server, and rely on Node.js to exit
 * when nothing is left to wait for. A simulated program does so from its first signal on; before
 * that it stays up, so that recorded runs replay.
 */
import type { EventEmitter } from 'node:events';
import { constants } from 'node:os';
import type { Env } from '../../../../nodes/sdk/env.ts';
import type { Handles } from './handles.ts';

interface SignalledProcess extends EventEmitter {
  readonly exitCode: number | undefined;
  exit(): never;
}

const idlePollMs = 1;

/** Node.js survives these without a listener. SIGUSR1 would start its inspector. */
const harmless = new Set(['SIGUSR1', 'SIGWINCH']);

/** Returns a function that delivers a signal, and returns false if the program dies of it. */
export function signalHandler(
  process: SignalledProcess,
  handles: Handles,
  env: Pick<Env, 'after'>,
): (signal: string) => boolean {
  let isWatching = false;
  const watch = (wasIdle: boolean): void =>
    void env.after(idlePollMs, () => {
      const { isIdle } = handles;
      if (isIdle && wasIdle) process.exit();
      watch(isIdle);
      // Its listeners may begin more work.
      if (isIdle) process.emit('beforeExit', process.exitCode ?? 0);
    });
  return (signal) => {
    if (signal === 'SIGKILL') return false;
    if (process.listenerCount(signal) === 0) return harmless.has(signal);
    if (!isWatching) watch(false);
    isWatching = true;
    return process.emit(signal, signal, constants.signals[signal as NodeJS.Signals]);
  };
}
