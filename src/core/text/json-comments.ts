/** Converts hand-written JSON, with comments and trailing commas, to strict JSON. */

/** A line or block comment. It is sticky, so it matches only at its `lastIndex`. */
export const comment = /\/\/[^\n]*|\/\*[^]*?\*\//y;

const backslash = 92;
const quote = 34;
const newline = 10;

/** Blanks comments and trailing commas, which editors allow and `JSON.parse` does not. */
export function strictJson(text: string): string {
  // Most texts have nothing that looks like a comment or a trailing comma.
  if (!/\/[/*]|,\s*[\]}]/.test(text)) return text;
  // The output is collected in `parts`, which cover `text` up to the index `copied`. A comma after
  // a value is a part of its own, so that it can be erased if a closing bracket follows.
  const parts: string[] = [];
  let copied = 0;
  // The last character that is neither white space nor in a comment.
  let last = '';
  // The index in `parts` of that character if it is a comma after a value, or else -1.
  let commaPart = -1;
  for (let i = 0; i < text.length; i++) {
    const character = text[i]!;
    comment.lastIndex = i;
    if (character === '/' && comment.test(text)) {
      parts.push(text.slice(copied, i), ' ');
      copied = comment.lastIndex;
      i = copied - 1;
    } else if (character > ' ') {
      if (character === '"') i = jsonStringEnd(text, i);
      else if (commaPart >= 0 && ']}'.includes(character)) parts[commaPart] = '';
      const isCommaAfterValue = character === ',' && !'[{,'.includes(last);
      commaPart = -1;
      if (isCommaAfterValue) {
        parts.push(text.slice(copied, i), ',');
        commaPart = parts.length - 1;
        copied = i + 1;
      }
      last = character;
    }
  }
  return parts.join('') + text.slice(copied);
}

/** The index of a string's closing quote, or of the line's end: JSON strings do not span lines. */
export function jsonStringEnd(text: string, begin: number): number {
  for (let end = begin + 1; end < text.length; end++) {
    const code = text.charCodeAt(end);
    if (code === backslash) end++;
    else if (code === quote) return end;
    else if (code === newline) return end - 1;
  }
  return text.length;
}
