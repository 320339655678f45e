/**
 * Keeps the end of a test command's output in the run's folder. It is written last, because a test
 * may print a password before the request in which dsp recognises it.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { redactor } from '../../../redaction/current.ts';
import { redactLines } from '../../../redaction/log-lines.ts';
import { shortened } from '../../../core/text/visible-text.ts';
import { runFiles } from '../../../store/run-folder.ts';

const linesMax = 5000;
const lineLengthMax = 4000;

export function openTestsLog(runFolder: string): Disposable & { add: (line: string) => void } {
  const lines: string[] = [];
  return {
    add(line) {
      if (lines.push(shortened(line, lineLengthMax)) > linesMax) lines.shift();
    },
    [Symbol.dispose]() {
      const redacted = [...redactLines(lines, redactor())]
        // A later line may have named a secret that an earlier one has without its name.
        .map((line) => `${redactor().knownValues(line)}\n`);
      writeFileSync(join(runFolder, runFiles.testsLog), redacted.join(''));
    },
  };
}
