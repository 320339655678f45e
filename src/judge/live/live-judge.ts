/**
 * Judges a run during its load, so that a violation is reported when it happens. It reports only
 * violations that later events cannot explain away. The verdict still comes from the whole run.
 */
import { startChild } from '../child.ts';
import type { FromLiveJudge, LiveRequest, ToLiveJudge, Violation } from './messages.ts';

export interface LiveJudge extends AsyncDisposable {
  /** Called once. If the judge's process fails, nothing is reported. */
  follow(request: LiveRequest, onViolation: (violation: Violation) => void): void;
  /**
   * Resolves when the history on disk has been judged. It does not wait for a process that has
   * failed, or that has not answered an earlier call in time.
   */
  judgeNow(): Promise<void>;
}

/** Starts the process, which takes a moment, so that it is ready when the load begins. */
export function openLiveJudge(): LiveJudge {
  const child = startChild(import.meta.url, 'live-main', [`--max-old-space-size=${heapMegabytes}`]);
  child.process.on('error', () => undefined);
  const send = (message: ToLiveJudge): void => void child.process.send(message, () => undefined);
  let pending: PromiseWithResolvers<void> | undefined;
  const settle = (): void => {
    pending?.resolve();
    pending = undefined;
  };
  child.process.on('disconnect', settle);
  return {
    follow(request, onViolation) {
      child.process.on('message', (message: FromLiveJudge) =>
        message === 'judged' ? settle() : onViolation(message),
      );
      send(request);
    },
    async judgeNow() {
      if (!child.process.connected) return;
      if (pending === undefined) send('judge-now');
      pending ??= Promise.withResolvers();
      const timer = setTimeout(pending.resolve, waitMsMax);
      await pending.promise;
      clearTimeout(timer);
    },
    [Symbol.asyncDispose]: () => child.end(),
  };
}

const heapMegabytes = 1024;
const waitMsMax = 15_000;
