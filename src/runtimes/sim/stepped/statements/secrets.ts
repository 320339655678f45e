/** Keeps passwords and the like out of logs and reports, which people share. */

export const hidden = '***';

const sensitive =
  /passw|passphrase|requirepass|masterauth|(?<![a-z])pwd|secret|credential|identified\s+(?:by|with|via)|(?:access|refresh|auth|api|session|reset|private)[_-]?(?:token|key)/i;

/** Whether the text names something secret, so that the values beside it may be secret too. */
export const isSensitive = (text: string): boolean => sensitive.test(text);

/** In double quotes are MySQL's strings, but also names; those are mostly joined by dots. */
const literals = [
  /'(?:[^'\\]|\\.|'')*'?/,
  /(\$(?!\d)\w*\$).*?(?:\1|$)/,
  /(?<=(?:\b(?:by|password|requirepass|masterauth) {1,3}|[=(,] {0,3}))"(?:[^"\\]|\\.)*"(?!\.)/,
  // The values in PostgreSQL's `Key (name)=(value)`.
  /(?<=\)=)\(.*\)/,
];
const literal = new RegExp(literals.map(({ source }) => source).join('|'), 'gis');

/** Hides all literals of a sensitive statement or log entry, and known passwords in any other. */
export function withoutSecrets(text: string, secrets: readonly string[]): string {
  if (isSensitive(text)) return text.replace(literal, `'${hidden}'`);
  return secrets.reduce(
    (rest, secret) => (secret === '' ? rest : rest.replaceAll(`'${secret}'`, `'${hidden}'`)),
    // The password of a URL.
    text.replace(/(?<=:\/\/[^\s:/@]{0,100}:)[^\s/@]{1,200}(?=@)/g, hidden),
  );
}

/** For a parameter, or a value of a result. */
export const safeValue = (value: string, secrets: readonly string[]): string =>
  isSensitive(value) || secrets.includes(value) ? hidden : withoutSecrets(value, secrets);
