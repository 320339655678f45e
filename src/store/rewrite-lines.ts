/** Rewrites a file line by line, in constant memory, and in a way that can be undone. */
import { isUtf8 } from 'node:buffer';
import * as fs from 'node:fs';

type Change = (line: string, encoding: 'utf8' | 'latin1') => string;

const linePattern = /[^\n]*\n|[^\n]+/g;

export interface Rewritten {
  /** Deletes the original. */
  commit(): void;
  undo(): void;
}

/**
 * `change` gets each line with its line end. Bytes that are not UTF-8 survive.
 * Undefined if no line has changed; then nothing was written.
 */
export function rewriteLines(path: string, change: Change): Rewritten | undefined {
  const draft = `${path}.tmp`;
  const original = `${path}.original`;
  let unchangedBytes = 0;
  let hasChanged = false;
  try {
    for (const piece of piecesOf(path)) {
      const changed = piece.replaceAll(linePattern, (bytes) => changeBytes(bytes, change));
      // The draft is created only at the first change, starting as a copy of the unchanged part.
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

/** The lines that `rewriteLines` passes to `change`, for a change that must look ahead. */
export function* linesToRewrite(path: string): Generator<string, void> {
  for (const piece of piecesOf(path))
    for (const bytes of piece.match(linePattern) ?? []) yield asUtf8(bytes) ?? bytes;
}

/** Applies `change` to a line that is given and returned as latin1, one character for each byte. */
function changeBytes(bytes: string, change: Change): string {
  const text = asUtf8(bytes);
  if (text === undefined) return change(bytes, 'latin1');
  return Buffer.from(change(text, 'utf8')).toString('latin1');
}

/** Undefined for ASCII, and for bytes that are not UTF-8. */
function asUtf8(bytes: string): string | undefined {
  const buffer = /[\u0080-\u00ff]/.test(bytes) ? Buffer.from(bytes, 'latin1') : undefined;
  return buffer !== undefined && isUtf8(buffer) ? buffer.toString() : undefined;
}

/** A longer line is passed on in parts. */
const lineBytesMax = 2 ** 26;

/** Yields the file as latin1 (one character for each byte), in pieces that end at line ends. */
function* piecesOf(path: string): Generator<string, void> {
  const file = fs.openSync(path, 'r');
  try {
    const buffer = Buffer.allocUnsafe(2 ** 16);
    let rest = '';
    for (let bytes; (bytes = fs.readSync(file, buffer)) > 0;) {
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
