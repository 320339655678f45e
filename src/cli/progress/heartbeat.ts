/**
 * Progress for logs: a plain line when a step begins, and one every few seconds to show that the
 * process is not stuck.
 */
import { printMessage } from '../output.ts';
import type { ProgressFormatter, ProgressView, ProgressSnapshot } from './snapshot.ts';

const intervalSeconds = 5;

/** Writes the title immediately. */
export function heartbeatView<S extends ProgressSnapshot>(
  title: string,
  lineOf: ProgressFormatter<S>,
): ProgressView<S> {
  let lastPrinted: S | undefined;
  printMessage(title);
  return {
    update(now) {
      const due = now.elapsedSeconds - (lastPrinted?.elapsedSeconds ?? 0) >= intervalSeconds;
      if (!due && lastPrinted?.step === now.step) return;
      printMessage(`  ${lineOf(lastPrinted, now)}`);
      lastPrinted = now;
    },
    note: printMessage,
    list: printMessage,
    [Symbol.asyncDispose]: () => Promise.resolve(),
  };
}
