/**
 * Progress for logs: a plain line when a step begins, and one after a silence, to show that the
 * process is not stuck.
 */
import { printMessage } from '../output.ts';
import type { ProgressFormatter, ProgressView, ProgressSnapshot } from './snapshot.ts';

const silenceSecondsMax = { usual: 5, betweenSteps: 60 };

/** Writes the title immediately. */
export function heartbeatView<S extends ProgressSnapshot>(
  title: string,
  lineOf: ProgressFormatter<S>,
): ProgressView<S> {
  let lastPrinted: S | undefined;
  printMessage(title);
  return {
    update(now) {
      const silence = now.elapsedSeconds - (lastPrinted?.elapsedSeconds ?? 0);
      const due = silence >= silenceSecondsMax[now.hasSteps ? 'betweenSteps' : 'usual'];
      if (!due && lastPrinted?.step === now.step) return;
      printMessage(`  ${lineOf(lastPrinted, now, false)}`);
      lastPrinted = now;
    },
    note: printMessage,
    list: printMessage,
    [Symbol.asyncDispose]: () => Promise.resolve(),
  };
}
