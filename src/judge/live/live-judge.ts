/**
 * Judges a run during its load, so that a violation is reported when it happens. It reports only
 * violations that later events cannot explain away. The verdict still comes from the whole run.
 */
import { startChild } from '../child.ts';
import type { LiveRequest, Violation } from './messages.ts';

export interface LiveJudge extends AsyncDisposable {
  /** Called once. If the judge's process fails, nothing is reported. */
  follow(request: LiveRequest, onViolation: (violation: Violation) => void): void;
}

/** Starts the process, which takes a moment, so that it is ready when the load begins. */
export function openLiveJudge(): LiveJudge {
  const child = startChild(import.meta.url, 'live-main', [`--max-old-space-size=${heapMegabytes}`]);
  child.process.on('error', () => undefined);
  return {
    follow(request, onViolation) {
      child.process.on('message', (violation) => onViolation(violation as Violation));
      child.process.send(request, () => undefined);
    },
    [Symbol.asyncDispose]: () => child.end(),
  };
}

const heapMegabytes = 1024;
