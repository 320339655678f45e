/** Rewrites a file line by line, in constant memory, and in a way that can be undone. */
import * as fs from 'node:fs';

export interface Rewritten {
  /** Deletes the original. */
  commit(): void;
  undo(): void;
}

/**
 * `change` gets each line with its line end, one character a byte, so that binary output survives.
 * Undefined if no line has changed; then nothing was written.
 */
export function rewriteLines(path: string, change: (line: string) => string): Rewritten | undefined {
  const [draft, original] = [`${path}.tmp`, `${path}.original`];
  let unchangedBytes = 0;
  let hasChanged = false;
  try {
    for (const piece of piecesOf(path)) {
      const changed = piece.replaceAll(/[^\n]*\n|[^\n]+/g, (line) => change(line));
      if (!hasChanged && changed !== piece) {
        hasChanged = true;
        fs.copyFileSync(path, draft, fs.constants.COPYFILE_EXCL);
        fs.truncateSync(draft, unchangedBytes);
      }
      if (hasChanged) fs.appendFileSync(draft, changed, 'latin1');
      else unchangedBytes += piece.length;
    }
    if (!hasChanged) return undefined;
    fs.renameSync(path, original);
    fs.renameSync(draft, path);
  } finally {
    fs.rmSync(draft, { force: true });
  }
  return { commit: () => fs.rmSync(original), undo: () => fs.renameSync(original, path) };
}

/** A longer line is passed on in parts. */
const lineBytesMax = 2 ** 26;

function* piecesOf(path: string): Generator<string, void> {
  const file = fs.openSync(path, 'r');
  try {
    const buffer = Buffer.allocUnsafe(2 ** 16);
    let rest = '';
    for (let bytes; (bytes = fs.readSync(file, buffer)) > 0; ) {
      const text = buffer.toString('latin1', 0, bytes);
      const end = rest.length > lineBytesMax ? bytes : text.lastIndexOf('\n') + 1;
      if (end > 0) yield rest + text.slice(0, end);
      rest = end > 0 ? text.slice(end) : rest + text;
    }
    yield rest;
  } finally {
    fs.closeSync(file);
  }
}
