/** Converts hand-written JSON, with comments and trailing commas, to strict JSON. */

export const comment = /\/\/[^\n]*|\/\*[^]*?\*\//y;

const backslash = 92;
const quote = 34;
const newline = 10;

/** Blanks comments and trailing commas, which editors allow and `JSON.parse` does not. */
export function strictJson(text: string): string {
  if (!/\/[/*]|,\s*[\]}]/.test(text)) return text;
  const parts: string[] = [];
  let copied = 0;
  /** The last character that is neither space nor comment, and its part if it is a comma. */
  let last = '';
  let commaPart = -1;
  for (let i = 0; i < text.length; i++) {
    const character = text[i]!;
    comment.lastIndex = i;
    if (character === '/' && comment.test(text)) {
      parts.push(text.slice(copied, i), ' ');
      copied = comment.lastIndex;
      i = copied - 1;
    } else if (character > ' ') {
      if (character === '"') i = textEnd(text, i);
      else if (commaPart >= 0 && ']}'.includes(character)) parts[commaPart] = '';
      const followsValue = character === ',' && !'[{,'.includes(last);
      commaPart = followsValue ? parts.push(text.slice(copied, i), ',') - 1 : -1;
      if (followsValue) copied = i + 1;
      last = character;
    }
  }
  return parts.join('') + text.slice(copied);
}

/** The index of a string's closing quote, or of the line's end: JSON strings do not span lines. */
export function textEnd(text: string, begin: number): number {
  for (let end = begin + 1; end < text.length; end++) {
    const code = text.charCodeAt(end);
    if (code === backslash) end++;
    else if (code === quote) return end;
    else if (code === newline) return end - 1;
  }
  return text.length;
}
