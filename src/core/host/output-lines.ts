/** Reads the output of a user's program line by line. */
import type { Readable } from 'node:stream';

const lineLengthMax = 2 ** 16;

/** Unlike `readline`, it bounds a line that never ends, such as a progress bar. */
export function readLines(output: Readable, onLine: (line: string) => void): Promise<void> {
  let rest = '';
  output.setEncoding('utf8').on('data', (chunk: string) => {
    const lines = (rest + chunk).split(/\r?\n/);
    rest = lines.at(-1)!.length > lineLengthMax ? '' : lines.pop()!;
    for (const line of lines) onLine(line);
  });
  return new Promise((resolve) => {
    output.on('close', () => {
      if (rest !== '') onLine(rest);
      resolve();
    });
  });
}
