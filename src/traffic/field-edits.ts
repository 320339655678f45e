/**
 * Makes edits that each change one field of an object. Tests edit an object once, so a recording
 * rarely has the two edits of different fields of which a race loses one.
 *
 * The edits are guesses. The caller sends each, and keeps those that change what they should.
 */
import { fields } from '../core/data/fields.ts';
import { redactor } from '../core/redaction/current.ts';
import { isJsonRecord, type JsonObject, jsonOfBody } from './json-body.ts';
import type { TrafficRequest } from './messages.ts';
import { isCredentialName, isIdName } from './nouns.ts';
import { isFormBody, isMultipartBody, slotsOf } from './slots.ts';

export interface SingleFieldEdit {
  readonly field: string;
  readonly request: TrafficRequest;
}

/** What is known about the object besides the request. */
export interface EditedObject {
  /** The JSON of the response. */
  readonly shown: unknown;
  /** The row that the request has updated, as it was before. */
  readonly row: JsonObject;
}

type Edit = readonly [field: string, value: string | boolean];

/** The likeliest to work come first. */
export function fieldEditsOf(request: TrafficRequest, object: EditedObject): SingleFieldEdit[] {
  const json = jsonOfBody(request.body);
  if (json === undefined)
    return isFormBody(request) || isMultipartBody(request) ? formEdits(request, object.row) : [];
  const withBody = (field: string, body: unknown): SingleFieldEdit => ({
    field,
    request: { ...request, body: Buffer.from(JSON.stringify(body)) },
  });
  if (Array.isArray(json)) {
    if (!json.every((each) => 'op' in fields(each))) return [];
    // JSON Patch's `add` also replaces.
    return editsOf({}, object).map(([field, value]) =>
      withBody(field, [{ op: 'add', path: `/${field}`, value }]),
    );
  }
  const path = pathToFields(json as JsonObject);
  const sent = path.reduce((outer, key) => outer[key] as JsonObject, json as JsonObject);
  const kept = Object.entries(sent).filter(([name]) => identifiesObject(name));
  return editsOf(sent, object).map(([field, value]) =>
    withBody(
      field,
      replacedAt(json as JsonObject, path, Object.fromEntries([...kept, [field, value]])),
    ),
  );
}

/** The service needs these in order to find the object and to accept the request. */
const identifiesObject = (name: string): boolean =>
  (isIdName(name) && /^_?(?:id|pk)$/i.test(name)) ||
  /^(?:uuid|uid|_method|action|commit|utf8)$/.test(name) ||
  isCredentialName(name);

const envelopes = ['variables', 'params', 'input', 'data', 'attributes', 'patch'];

/** The keys that lead to the object's fields, as in `{ "article": { … } }` or GraphQL's input. */
function pathToFields(body: JsonObject): string[] {
  const keys = Object.keys(body).filter((name) => !identifiesObject(name));
  const inner = keys.length === 1 ? keys : envelopes;
  const key = inner.find((name) => isJsonRecord(body[name]));
  return key === undefined ? [] : [key, ...pathToFields(body[key] as JsonObject)];
}

function replacedAt(outer: JsonObject, path: readonly string[], inner: JsonObject): JsonObject {
  const [key, ...rest] = path;
  if (key === undefined) return inner;
  return { ...outer, [key]: replacedAt(outer[key] as JsonObject, rest, inner) };
}

/** The object in a response, inside any envelopes. */
function shownFields(shown: unknown): JsonObject {
  if (!isJsonRecord(shown)) return {};
  return pathToFields(shown).reduce((outer, key) => outer[key] as JsonObject, shown);
}

const freeText = /desc|note|comment|bio|body|content|summary|text|message|about|location|remark/i;
/** A new name may move the object, or end its login. */
const naming = /name|title|slug|subject|label/i;
/** These accept only certain values, or none. */
const constrained =
  /mail|url|link|image|avatar|type|status|state|kind|role|color|lang|locale|zone|date|time|hash|salt|path|version|_at$|At$|_on$|_by$|By$/i;

/** One edit for each plausible field of the request, the response and the row. */
function editsOf(sent: JsonObject, { shown, row }: EditedObject): Edit[] {
  const visible = shownFields(shown);
  const rankOf = (name: string): number => {
    const kind = freeText.test(name) ? 0 : naming.test(name) ? 2 : 1;
    const isKnownToWork = name in sent || (name in visible && name in row);
    return kind + (isKnownToWork ? 0 : 1.5) + (constrained.test(name) ? 10 : 0);
  };
  // The row has each value before the request, and so gives an edit that changes it.
  return Object.entries({ ...visible, ...sent, ...row })
    .filter(([name]) => isEditable(name))
    .filter(([name]) => name in sent || name in visible || Object.keys(visible).length < 3)
    .toSorted(([a], [b]) => rankOf(a) - rankOf(b))
    .flatMap(([name, before]): Edit[] => {
      const value = otherValue(name, before, sent[name]);
      return value === undefined ? [] : [[name, value]];
    });
}

const isEditable = (name: string): boolean =>
  /^[A-Za-z]\w*$/.test(name) &&
  !identifiesObject(name) &&
  !isIdName(name) &&
  redactor().names.secrecyOf(name) === undefined;

/** A value that differs from the stored one. The request's own is known to be valid. */
function otherValue(name: string, stored: unknown, sent: unknown): Edit[1] | undefined {
  if ((typeof sent === 'string' || typeof sent === 'boolean') && sent !== stored && sent !== '')
    return sent;
  if (typeof stored === 'boolean') return !stored;
  if (constrained.test(name)) return undefined;
  if (typeof stored === 'string') return /^[[{]|^\d{4}-/.test(stored) ? undefined : `${stored}x`;
  return stored === null && (freeText.test(name) || naming.test(name)) ? 'x' : undefined;
}

/** A form sends all its fields, but many frameworks update only those that are present. */
function formEdits(request: TrafficRequest, row: JsonObject): SingleFieldEdit[] {
  const slots = isFormBody(request)
    ? [...new URLSearchParams(request.body.toString())]
    : slotsOf({ ...request, target: '' })
        .filter(({ part }) => part === 'field')
        .map(({ name, value }): [string, string] => [name, value]);
  const kept = slots.filter(([name]) => identifiesObject(name));
  // `issue[subject]` is the field `subject`.
  const byField = new Map(slots.map((pair) => [/(\w+)\]?$/.exec(pair[0])?.[1] ?? '', pair]));
  const sent = Object.fromEntries(Array.from(byField, ([field, [, value]]) => [field, value]));
  const stored = Object.entries(row).filter(([column]) => column in sent);
  const headers = request.headers
    .filter(([name]) => name !== 'content-type')
    .concat([['content-type', 'application/x-www-form-urlencoded']]);
  const strings = stored.filter(([, value]) => typeof value === 'string' || value === null);
  const flags = stored.filter(([, value]) => typeof value === 'boolean');
  const edits = [
    ...editsOf(sent, { shown: {}, row: Object.fromEntries(strings) }).filter(([field]) =>
      strings.some(([column]) => column === field),
    ),
    ...flags.map(([column, value]): Edit => [column, value ? '0' : '1']),
  ];
  return edits.map(([field, value]) => {
    const form = new URLSearchParams([...kept, [byField.get(field)![0], String(value)]]);
    return { field, request: { ...request, headers, body: Buffer.from(String(form)) } };
  });
}
