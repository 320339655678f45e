/**
 * Writes `dsp.log`, a readable log of the controller's actions, with the host's wall-clock times.
 */
import { closeSync, openSync, writeSync } from 'node:fs';
import { redactor } from '../redaction/current.ts';
import { visibleText } from '../core/text/visible-text.ts';

export interface RunLog extends AsyncDisposable {
  write(line: string): void;
}

/** Opens the log for appending. Each line is written to the file at once. */
export function openRunLog(path: string): RunLog {
  const descriptor = openSync(path, 'a');
  return {
    write: (line) =>
      void writeSync(
        descriptor,
        `${new Date().toISOString()} ${visibleText(redactor().text(line))}\n`,
      ),
    [Symbol.asyncDispose]: async () => closeSync(descriptor),
  };
}
