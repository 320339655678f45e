/** Redacts the files that nodes and client programs write themselves, after they have exited. */
import { existsSync, globSync, lstatSync } from 'node:fs';
import { join } from 'node:path';
import { redactor } from '../core/redaction/current.ts';
import { redactLines } from '../core/redaction/log-lines.ts';
import { timesPathOf } from './log-times.ts';
import { linesToRewrite, rewriteLines, type Rewritten } from './rewrite-lines.ts';
import { readStamps } from './stamped-log.ts';

const outputs = ['{nodes,clients}/*/std{out,err}.log', 'nodes/*/assertions/*.jsonl', 'docker.log'];

/** Yields the files that have changed. Every line keeps its number and its time. */
export function* redactLogs(folder: string): Generator<Rewritten, void> {
  for (const name of globSync(outputs, { cwd: folder }).toSorted()) {
    const path = join(folder, name);
    if (lstatSync(path).isFile()) yield* redactLog(path);
  }
}

const withoutEnd = (line: string): string => line.replace(/\r?\n$/, '');

/**
 * Redaction changes the lengths of lines, so the byte offsets in the log's `.times` file
 * (`log-times.ts`) are rewritten too.
 */
function* redactLog(path: string): Generator<Rewritten, void> {
  const times = timesPathOf(path);
  const sizes = times !== path && existsSync(times) ? readStamps(times).sizes : [];
  const newOffsets = new Map<number, number>();
  let read = 0;
  let written = 0;
  using lines = redactLines(linesToRewrite(path).map(withoutEnd), redactor());
  const log = rewriteLines(path, (line, encoding) => {
    const text = withoutEnd(line);
    // A process that has outlived its node may still append to the log.
    const redacted = (lines.next().value ?? redactor().text(text)) + line.slice(text.length);
    read += Buffer.byteLength(line, encoding);
    written += Buffer.byteLength(redacted, encoding);
    // Map the stamps that end in this line. One in the middle of the line stays before its end.
    for (let size; (size = sizes[newOffsets.size] ?? Infinity) <= read;)
      newOffsets.set(size, size === read ? written : written - 1);
    return redacted;
  });
  if (log === undefined) return;
  yield log;
  if (sizes.length === 0) return;
  const stamps = rewriteLines(times, (line) =>
    line.replace(/(?<= )\d+/, (size) => String(newOffsets.get(Number(size)) ?? written)),
  );
  if (stamps !== undefined) yield stamps;
}
