/** Reads a Procfile, as foreman, goreman and honcho do: one `name: command` on each line. */
import { usageError } from '../../core/errors.ts';

/** The commands by their names, in the order of the file. An error names the line. */
export function parseProcfile(text: string): Map<string, string> {
  const commands = new Map<string, string>();
  for (const { number, line } of logicalLines(text)) {
    if (line === '' || line.startsWith('#')) continue;
    const [, name, command] = /^([a-z\d][\w.-]*)\s*:\s*(\S.*)$/i.exec(line) ?? [];
    if (name === undefined || command === undefined)
      throw usageError(`line ${number}: expected "name: command"`);
    if (commands.has(name)) throw usageError(`line ${number}: ${name} is defined twice`);
    commands.set(name, command);
  }
  return commands;
}

export interface LogicalLine {
  /** Where it begins, counted from 1. */
  readonly number: number;
  readonly line: string;
}

/** Trims the lines, and joins each one that ends in a backslash with the next. */
function logicalLines(text: string): LogicalLine[] {
  const lines: { number: number; parts: string[] }[] = [];
  let continues = false;
  // Commands that were copied from a web page may have non-breaking spaces.
  for (const [index, raw] of text.replaceAll('\u00A0', ' ').split('\n').entries()) {
    const line = raw.trim();
    if (!continues) lines.push({ number: index + 1, parts: [] });
    continues = line.endsWith('\\') && !line.startsWith('#');
    lines.at(-1)!.parts.push(continues ? line.slice(0, -1).trimEnd() : line);
  }
  return lines.map(({ number, parts }) => ({ number, line: parts.join(' ').trim() }));
}
