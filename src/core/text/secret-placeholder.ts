/**
 * The text that replaces a secret. Placeholders are numbered in order of appearance. A hash would
 * let anyone who has the report test guesses of a password.
 */

export const placeholder = (number: number): string => `[secret-${number}]`;

export const placeholders = /\[secret-\d+\]/g;

export const hasPlaceholder = (text: string): boolean => text.includes('[secret-');

/**
 * Whether two JSON lines can be equal apart from redaction. One may have been recorded without it,
 * or with other variables set.
 */
export const equalIgnoringSecrets = (one: string, other: string): boolean =>
  one === other || covers(one, other) || covers(other, one);

/** Whether `line` equals `redacted` with some text in place of each placeholder. */
function covers(redacted: string, line: string): boolean {
  // A redacted number has become a string.
  const [first = '', ...rest] = redacted.split(/"\[secret-\d+\]"|\[secret-\d+\]/);
  const last = rest.pop();
  if (last === undefined || !line.startsWith(first)) return false;
  let end = first.length;
  for (const part of rest) {
    const start = line.indexOf(part, end + 1);
    if (start === -1) return false;
    end = start + part.length;
  }
  return line.length - last.length > end && line.endsWith(last);
}
