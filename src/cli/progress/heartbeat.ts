/**
 * Progress for logs: a plain line when a step begins, and one every few seconds to show that the
 * process is not stuck.
 */
import { say } from '../output.ts';
import type { LineOf, ProgressView, Snapshot } from './snapshot.ts';

const intervalSeconds = 5;

/** Writes the title at once. */
export function heartbeatView<S extends Snapshot>(
  title: string,
  lineOf: LineOf<S>,
): ProgressView<S> {
  let told: S | undefined;
  say(title);
  return {
    update(now) {
      const due = now.elapsedSeconds - (told?.elapsedSeconds ?? 0) >= intervalSeconds;
      if (!due && told?.step === now.step) return;
      say(`  ${lineOf(told, now)}`);
      told = now;
    },
    note: say,
    [Symbol.asyncDispose]: () => Promise.resolve(),
  };
}
