/** Wraps sentences for a terminal. */

/** Breaks at spaces only, and not before a unit of time. Later lines are indented. */
export function wrapAtWords(text: string, columns: number): string[] {
  const [first = '', ...words] = text.split(/(?<=\S) (?!m?s\b)/);
  const lines = [first];
  for (const word of words) {
    const longer = `${lines.at(-1)} ${word}`;
    if (longer.length <= columns) lines[lines.length - 1] = longer;
    else lines.push(`    ${word}`);
  }
  return lines;
}
