/** Reads the JSON of a recorded body, such that writing it again changes no number. */

export type JsonObject = Readonly<Record<string, unknown>>;

interface RawJsonApi {
  rawJSON(text: string): unknown;
  isRawJSON(value: unknown): value is { readonly rawJSON: string };
}

const rawJson = JSON as unknown as RawJsonApi;

/** Larger bodies are sent as they are, and their values are not followed. */
export const parsedBytesMax = 4 * 2 ** 20;
const depthMax = 64;

/** Undefined unless the body is a JSON object or list, whatever its declared type. */
export function jsonOfBody(body: Buffer): object | undefined {
  if (body.length > parsedBytesMax || !/^\s*[[{]/.test(body.toString('latin1', 0, 256)))
    return undefined;
  const text = body.toString();
  try {
    const parsed = JSON.parse(text, /\d{16}|\d\.\d*0\b/.test(text) ? keepSpelling : undefined);
    return isTooDeep(parsed, 0) ? undefined : (parsed as object);
  } catch {
    return undefined;
  }
}

const keepSpelling = (_: string, value: unknown, { source = '' } = {}): unknown =>
  typeof value === 'number' && String(value) !== source ? rawJson.rawJSON(source) : value;

const isTooDeep = (value: unknown, depth: number): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (depth > depthMax || Object.values(value).some((each) => isTooDeep(each, depth + 1)));

export const isJsonRecord = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !rawJson.isRawJSON(value);

/** A string or a number as text. Undefined for any other value. */
export function scalarText(value: unknown): string | undefined {
  if (typeof value === 'string' || typeof value === 'number') return String(value);
  return rawJson.isRawJSON(value) ? value.rawJSON : undefined;
}

/** The value that replaces a string or a number. A number stays one if it can. */
export const scalarLike = (original: unknown, text: string): unknown =>
  typeof original !== 'string' && /^-?(0|[1-9]\d*)$/.test(text) ? rawJson.rawJSON(text) : text;

/** Calls `visit` for each string and number, with the keys and indexes that lead to it. */
export function forEachScalar(
  value: unknown,
  visit: (text: string, path: readonly (string | number)[]) => void,
  path: readonly (string | number)[] = [],
): void {
  const text = scalarText(value);
  if (text !== undefined) visit(text, path);
  else if (Array.isArray(value))
    for (const [index, item] of value.entries()) forEachScalar(item, visit, [...path, index]);
  else if (isJsonRecord(value))
    for (const [key, item] of Object.entries(value)) forEachScalar(item, visit, [...path, key]);
}
