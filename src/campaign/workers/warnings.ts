/** Passes on the warnings of many runs without repeating them. */
import { visibleLine } from '../../core/text/visible-text.ts';

export type Warn = (line: string) => void;

export const toStderr: Warn = (line) => void process.stderr.write(`${visibleLine(line)}\n`);

/** By receiver, because all workers of a campaign share one. */
const shown = new WeakMap<Warn, Set<string>>();

export function warnOnce(warn: Warn, line: string): void {
  const lines = shown.get(warn) ?? new Set();
  if (!lines.has(line)) warn(line);
  shown.set(warn, lines.add(line));
}
