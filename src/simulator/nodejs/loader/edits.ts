/**
 * Edits source code without changing line numbers, and records how the edits shift columns, so that
 * stack traces and coverage can be mapped back.
 */
import { type Insertion, lineStartsOf, positionAt } from '../../../runtimes/coverage/positions.ts';

export interface Edited {
  readonly code: string;
  readonly insertions: readonly Insertion[];
}

export class Edits {
  readonly source: string;
  readonly #edits: { start: number; end: number; text: string }[] = [];

  constructor(source: string) {
    this.source = source;
  }

  /** Insertions at the same offset appear in the order of the calls. */
  insert(offset: number, text: string): void {
    this.#edits.push({ start: offset, end: offset, text });
  }

  /**
   * Replaces a range with `text`, padded with spaces so that no line or column moves. `text` must
   * fit into the range's first line.
   */
  overwrite(start: number, end: number, text: string): void {
    const padding = this.source.slice(start + text.length, end).replace(/./g, ' ');
    this.#edits.push({ start, end, text: text + padding });
  }

  apply(): Edited {
    const insertions: Insertion[] = [];
    let lineStarts: number[] | undefined;
    let code = '';
    let copiedUpTo = 0;
    const ordered = this.#edits.toSorted((a, b) => a.start - b.start || a.end - b.end);
    for (const { start, end, text } of ordered) {
      code += this.source.slice(copiedUpTo, start) + text;
      copiedUpTo = end;
      // An overwrite keeps its length, so only insertions shift columns.
      if (start < end) continue;
      lineStarts ??= lineStartsOf(this.source);
      insertions.push({ ...positionAt(lineStarts, start), length: text.length });
    }
    return { code: code + this.source.slice(copiedUpTo), insertions };
  }
}
