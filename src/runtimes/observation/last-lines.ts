/** The last lines of a script or a server, for the message that says why it has failed. */
import { readFileSync, statSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import type { ProgramRun } from '../../core/model/observed-start.ts';

const linesMax = 15;
const logBytesMax = 2 ** 24;

/** Adds the line as a terminal shows it. Stack frames would push their error out of the lines. */
export function keepLine(lines: string[], raw: string): void {
  const line = stripVTControlCharacters(raw).split('\r').findLast(Boolean)?.trimEnd();
  if (line && !/^\s+at /.test(line) && lines.push(line) > linesMax) lines.shift();
}

/** From its output, wherever that was sent, or else from its log. `root` has the files. */
export function lastLinesOf({ output, written }: ProgramRun, root: string): string[] {
  const log = [...written].findLast((path) => {
    const stats = /(\.|\/)(log|err|out)$/.test(path)
      ? statSync(root + path, { throwIfNoEntry: false })
      : undefined;
    return stats?.isFile() === true && stats.size <= logBytesMax;
  });
  const bytes =
    output === '' && log !== undefined ? readFileSync(root + log) : Buffer.from(output, 'latin1');
  const lines: string[] = [];
  for (const line of bytes.toString().split('\n')) keepLine(lines, line);
  return lines;
}
