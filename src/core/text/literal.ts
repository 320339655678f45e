/** Writes a JSON value as TypeScript on one line. No string in it can end its quotes. */
import { visibleJson } from './visible-text.ts';

/** `codeOf` may return an expression to write instead of a value. */
export function sourceLiteral(
  value: unknown,
  codeOf?: (value: unknown) => string | undefined,
): string {
  const code = codeOf?.(value);
  if (code !== undefined) return code;
  if (typeof value === 'string') return stringLiteralOf(value);
  if (Array.isArray(value))
    return `[${value.map((item) => sourceLiteral(item, codeOf)).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  const members = Object.entries(value).map(
    ([key, member]) => `${keyOf(key)}: ${sourceLiteral(member, codeOf)}`,
  );
  return members.length === 0 ? '{}' : `{ ${members.join(', ')} }`;
}

function stringLiteralOf(text: string): string {
  const json = visibleJson(JSON.stringify(text));
  return text.includes("'") ? json : `'${json.slice(1, -1)}'`;
}

function keyOf(key: string): string {
  // Even in quotes, this key would set the object's prototype.
  if (key === '__proto__') return `[${stringLiteralOf(key)}]`;
  return /^[a-z]\w*$/i.test(key) ? key : stringLiteralOf(key);
}
