/** Encodes JSON exactly as Go's encoder does. */

/** `JSON.stringify`, with the additional escapes of Go. */
export const encodeJson = (value: unknown): string => escapeHtmlCharacters(JSON.stringify(value));

/** An object with its members in the given order, even if their names look like numbers. */
export const encodeEntries = (entries: readonly (readonly [string, unknown])[]): string =>
  `{${entries.map(([name, value]) => `${encodeJson(name)}:${encodeJson(value)}`).join(',')}}`;

const escapeHtmlCharacters = (json: string): string =>
  json.replaceAll(
    /[<>&\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
