/** Forwards the warnings of many runs, each distinct line only once. */
import { visibleLine } from '../../core/text/visible-text.ts';

export type Warn = (line: string) => void;

export const toStderr: Warn = (line) => void process.stderr.write(`${visibleLine(line)}\n`);

/** The lines already shown, keyed by callback, because all workers of a campaign share one. */
const shown = new WeakMap<Warn, Set<string>>();

export function warnOnce(warn: Warn, line: string): void {
  const lines = shown.get(warn) ?? new Set();
  if (!lines.has(line)) warn(line);
  shown.set(warn, lines.add(line));
}
