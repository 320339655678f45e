/**
 * Redacts a log, in which a quoted value or a statement may span lines. The log is processed in
 * blocks to bound memory. Blocks overlap, so a message at the end of one is complete in the next.
 */
import { redactor } from './current.ts';
import { lookaheadCharsMax } from './quoted-values.ts';
import type { Redactor } from './redactor.ts';

const overlapChars = 2 * lookaheadCharsMax;
const blockChars = 16 * overlapChars;
/** PostgreSQL's entries, which continue after a tab, stay in one block up to this size. */
const blockCharsMax = 16 * blockChars;

/** Takes lines without line breaks, and yields one redacted line for each. */
export function* redactLines(
  lines: Iterable<string>,
  logRedactor: Redactor,
): Generator<string, void> {
  const redact = (line: string): string => logRedactor.allKnownValues(logRedactor.text(line));
  let block: string[] = [];
  let chars = 0;
  for (const line of lines) {
    if (chars > (line.startsWith('\t') ? blockCharsMax : blockChars)) {
      // The block is full. Hide its multi-line values, keep its last `overlapChars` characters as
      // the start of the next block, and yield the lines before them.
      block = logRedactor.acrossLines(block);
      let overlapStart = block.length;
      for (chars = 0; overlapStart > 0 && chars + block[overlapStart - 1]!.length < overlapChars;)
        chars += block[--overlapStart]!.length + 1;
      for (const done of block.splice(0, overlapStart)) yield redact(done);
    }
    block.push(line);
    chars += line.length + 1;
  }
  for (const done of logRedactor.acrossLines(block)) yield redact(done);
}

const quotableLinesMax = 1000;

/**
 * Splits a program's output into lines, from the last of which an error message will be picked. A
 * line from the middle of a multi-line value cannot be recognised on its own, so such values are
 * hidden here. The picked message still needs `Redactor.text`.
 */
export function linesToQuote(output: string): string[] {
  const lines = output.split(/\r?\n/);
  const last = lines.splice(-quotableLinesMax);
  return lines.concat(redactor().acrossLines(last));
}
