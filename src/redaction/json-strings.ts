/** Finds the JSON or logfmt string that a message is in, so that redaction keeps JSON valid. */

/**
 * Returns a function that finds the end of the string around a position, or undefined if the
 * position is not in a string. It must be called with ascending positions.
 */
export function jsonStringFinder(text: string): (position: number) => number | undefined {
  const edges = /\\.|["\n]/g;
  // The nearest unescaped quotes or line breaks on both sides of the position.
  let before = -1;
  let after = -1;
  return (position) => {
    while (after < position) {
      const match = edges.exec(text);
      // A match of two characters is an escape sequence, and is skipped.
      if (match === null || match[0].length === 1) {
        before = after;
        after = match?.index ?? text.length;
      }
    }
    if (text[before] !== '"' || text[after] !== '"') return undefined;
    // The two quotes might also end one string and start the next. So the first must follow a
    // delimiter, and the second must precede one. A ` +` at the end of the line does not count:
    // Node.js continues a printed string that way.
    const opens = /(?:^|[\n:=,[{])\s*$/.test(text.slice(Math.max(0, before - 40), before));
    const closes = /^(?! \+(?:\r?\n|$))(?:[\s,:}\]]|$)/.test(text.slice(after + 1, after + 5));
    return opens && closes ? after : undefined;
  };
}
