/** Guesses which fields of an object a client may edit, and a new value for each. */
import { redactor } from '../../redaction/current.ts';
import { type JsonObject, scalarText } from './json-body.ts';
import { isCredentialName, isIdName } from './nouns.ts';

/** What is known about the stored object. */
export interface StoredObject {
  /** The row that the request has updated, as it was before. Empty if none has changed. */
  readonly row: JsonObject;
  /** The same row afterwards. */
  readonly after?: JsonObject;
  /** The columns of its primary key. */
  readonly key?: readonly string[];
  /** Other rows of its table. They show which statuses and ids are valid. */
  readonly siblings?: readonly JsonObject[];
}

export type FieldValue = readonly [field: string, value: unknown];

/** The field `assigneeId` is the column `assignee_id`. */
export const comparableName = (name: string): string => name.replaceAll('_', '').toLowerCase();

export const columnOf = (field: string, row: JsonObject): string | undefined =>
  Object.keys(row).find((column) => comparableName(column) === comparableName(field));

/** The service needs these in order to find the object and to accept the request. */
export const identifiesObject = (name: string): boolean =>
  (isIdName(name) && /^_?(?:id|pk)$/i.test(name)) ||
  /^(?:uuid|uid|_method|action|commit|utf8)$/.test(name) ||
  isCredentialName(name);

/** Whether each edit must repeat this field of the request. */
export function isKeptField(
  name: string,
  value: unknown,
  { row, key = [] }: StoredObject,
): boolean {
  if (identifiesObject(name)) return true;
  const column = columnOf(name, row);
  // `ticketId` may name the row whose column is `id`.
  if (column === undefined) return isIdName(name) && key.some((each) => isSame(row[each], value));
  // Without its optimistic lock, an edit would lose updates that the real client does not.
  const isLock = /(?:version|revision|etag|^_?rev)$|^(?:updated|modified)_?at$/i.test(name);
  return isLock || (key.includes(column) && isSame(row[column], value));
}

const freeText = /desc|note|comment|bio|body|content|summary|text|message|about|location|remark/i;
/** A new name may move the object, or end its login. */
const naming = /name|title|slug|subject|label/i;
/** These accept only certain values. */
const enumerated = /type|status|state|kind|role|color|lang|locale|zone/i;
/** These have a format, or are not the client's to set. */
const formatted = /mail|url|link|image|avatar|date|time|hash|salt|path|version|_(?:at|on|by)$/i;

const isChoice = (name: string): boolean => enumerated.test(name) || isIdName(name);
const isFormatted = (name: string): boolean => formatted.test(name) || /[a-z](?:At|By)$/.test(name);

/**
 * New values for the fields of the request (`body`), the response (`visible`) and the row. The
 * likeliest to work come first, and a field may have two.
 */
export function fieldValuesOf(
  body: JsonObject,
  visible: JsonObject,
  object: StoredObject,
): FieldValue[] {
  const { row, after = {}, key = [] } = object;
  // Typed clients send null for each field that they leave alone.
  const wasCleared = (column = ''): boolean => after[column] === null && row[column] !== null;
  const sent = Object.fromEntries(
    Object.entries(body).filter(
      ([name, value]) => value !== null || wasCleared(columnOf(name, row)),
    ),
  );
  const known = { ...body, ...visible, ...sent };
  const hidden = Object.keys(visible).length < 3 ? Object.keys(row) : [];
  const rankOf = (name: string): number => {
    const kind = freeText.test(name) ? 0 : naming.test(name) ? 2 : 1;
    const isConstrained = isChoice(name) || isFormatted(name);
    if (name in sent) return kind + (isConstrained ? 0.5 : 0);
    const isKnownField = name in body || (name in visible && columnOf(name, row) !== undefined);
    const isMadeUpNumber = typeof (known[name] ?? row[name]) === 'number';
    // Most numbers that the client has not sent are counts, which it cannot set.
    return kind + (isKnownField ? 0 : 1.5) + (isConstrained || isMadeUpNumber ? 3 : 0);
  };
  return [...Object.keys(known), ...hidden.filter((name) => columnOf(name, known) === undefined)]
    .filter((name) => /^[A-Za-z]\w*$/.test(name) && redactor().names.secrecyOf(name) === undefined)
    .filter((name) => !key.includes(name) && !isKeptField(name, known[name], object))
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .flatMap((name) =>
      otherValuesOf(name, sent[name], known[name], object).map((each): FieldValue => [name, each]),
    );
}

/** `example` is the field's value in the request or the response, which shows its type. */
function otherValuesOf(
  name: string,
  sent: unknown,
  example: unknown,
  { row, siblings = [] }: StoredObject,
): unknown[] {
  const column = columnOf(name, row);
  const stored = column === undefined ? example : row[column];
  // The request's own value is known to be valid. Only a column shows whether it is new.
  const own = sent === undefined || sent === '' ? [] : [sent];
  const seen = column === undefined ? [] : siblings.map((each) => each[column]);
  const guess = guessValue(name, typedLike(example, stored), seen);
  const guesses = guess === undefined ? [] : [typedLike(example, guess)];
  if (column === undefined) return [...guesses, ...own];
  return own.length === 0 || isSame(sent, stored) ? guesses : own;
}

function guessValue(name: string, stored: unknown, seen: readonly unknown[]): unknown {
  if (typeof stored === 'boolean') return !stored;
  if (isChoice(name)) return seen.find((each) => scalarText(each) && !isSame(each, stored));
  if (isFormatted(name)) return undefined;
  const text = scalarText(stored);
  if (text === undefined)
    return stored === null && (freeText.test(name) || naming.test(name)) ? 'x' : undefined;
  if (isDecimal(text)) {
    const next = (Number(text) + 1).toFixed(text.split('.')[1]?.length ?? 0);
    return typeof stored === 'string' ? next : Number(next);
  }
  return typeof stored !== 'string' || /^[[{]|^\d{4}-/.test(text) ? undefined : `${text}x`;
}

/** Longer numbers would lose digits. */
const isDecimal = (text: string): boolean => /^-?\d{1,15}(?:\.\d{1,15})?$/.test(text);

/** A database may give a decimal as a string, and a flag as 0 or 1. */
function typedLike(example: unknown, value: unknown): unknown {
  const text = scalarText(value) ?? '';
  if (!isDecimal(text)) return value;
  if (typeof example === 'boolean') return Number(text) !== 0;
  if (typeof example === 'string') return text;
  return scalarText(example) === undefined ? value : Number(text);
}

function isSame(one: unknown, other: unknown): boolean {
  const normalized = (value: unknown): unknown => {
    const text = scalarText(typeof value === 'boolean' ? Number(value) : value);
    if (text === undefined) return JSON.stringify(value);
    return isDecimal(text) ? Number(text) : text;
  };
  return normalized(one) === normalized(other);
}
