/**
 * Removes secrets from the files that nodes and client programs write themselves, after they have
 * exited.
 */
import { existsSync, globSync, lstatSync } from 'node:fs';
import { join } from 'node:path';
import { redactor } from '../redaction/current.ts';
import { redactLines } from '../redaction/log-lines.ts';
import { timesPathOf } from './log-times.ts';
import { rawPathOf } from './raw-logs.ts';
import { linesToRewrite, rewriteLines, type Rewritten } from './rewrite-lines.ts';
import { readStamps } from './stamped-log.ts';

const logs = ['{nodes,clients}/*/std{out,err}.log', 'nodes/*/first-start.log'];

const outputs = [
  'nodes/*/assertions/*.jsonl',
  'nodes/*/launches.jsonl',
  'docker.log',
  'line-kinds.txt',
  // It was copied before the nodes started, when their secrets were not yet known.
  'scenario.ts',
];

/** Yields the files that have changed. Every line keeps its number and its time. */
export function* redactLogs(folder: string): Generator<Rewritten, void> {
  const paths = [...filesIn(rawPathOf(folder), logs), ...filesIn(folder, outputs)];
  // A late line may name a secret that an early one shows without its name.
  for (const path of paths)
    for (const line of linesToRewrite(path))
      if (redactor().names.mayOccurIn(line)) redactor().guessFrom(line);
  for (const path of paths) yield* redactLog(path);
}

const filesIn = (folder: string, patterns: string[]): string[] =>
  globSync(patterns, { cwd: folder })
    .toSorted()
    .map((name) => join(folder, name))
    .filter((path) => lstatSync(path).isFile());

const withoutEnd = (line: string): string => line.replace(/\r?\n$/, '');

/**
 * Redaction changes the lengths of lines, so the byte offsets in the log's `.times` file
 * (`log-times.ts`) are rewritten too.
 */
function* redactLog(path: string): Generator<Rewritten, void> {
  const times = timesPathOf(path);
  // A stamp records the log's size at some time. `sizes` has these sizes in ascending order, and
  // `newOffsets` maps each to the size after redaction. Its count of entries is the next index.
  const sizes = times !== path && existsSync(times) ? readStamps(times).sizes : [];
  const newOffsets = new Map<number, number>();
  let bytesRead = 0;
  let bytesWritten = 0;
  // `lines` reads the file a second time, because redacting a line may need the lines after it.
  using lines = redactLines(linesToRewrite(path).map(withoutEnd), redactor());
  const log = rewriteLines(path, (line, encoding) => {
    const text = withoutEnd(line);
    // `lines` may end early, if a process that has outlived its node still appends to the log. Such
    // extra lines are redacted one by one.
    const redacted = (lines.next().value ?? redactor().text(text)) + line.slice(text.length);
    bytesRead += Buffer.byteLength(line, encoding);
    bytesWritten += Buffer.byteLength(redacted, encoding);
    // Map the stamps that end in this line. One in the middle of the line stays before its end.
    for (let size; (size = sizes[newOffsets.size] ?? Infinity) <= bytesRead;)
      newOffsets.set(size, size === bytesRead ? bytesWritten : bytesWritten - 1);
    return redacted;
  });
  if (log === undefined) return;
  yield log;
  if (sizes.length === 0) return;
  const stamps = rewriteLines(times, (line) =>
    line.replace(/(?<= )\d+/, (size) => String(newOffsets.get(Number(size)) ?? bytesWritten)),
  );
  if (stamps !== undefined) yield stamps;
}
