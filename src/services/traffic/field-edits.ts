/**
 * Makes edits that each change one field of an object. Tests edit an object once, so a recording
 * rarely has the two edits of different fields of which a race loses one.
 *
 * The edits are guesses. The caller sends each, and keeps those that change what they should.
 */
import { fields } from '../../core/data/fields.ts';
import {
  columnOf,
  comparableName,
  fieldValuesOf,
  identifiesObject,
  isKeptField,
  type StoredObject,
} from './field-values.ts';
import { isJsonRecord, type JsonObject, jsonOfBody, parsedBytesMax } from './json-body.ts';
import type { TrafficRequest } from './messages.ts';
import { isFormBody, isMultipartBody, slotsOf } from './slots.ts';

export interface SingleFieldEdit {
  readonly field: string;
  readonly request: TrafficRequest;
}

/** What is known about the object besides the request. */
export interface EditedObject extends StoredObject {
  /** The JSON of the response. */
  readonly shown: unknown;
}

/** The likeliest to work come first. A field may have a second edit, in case its first fails. */
export function fieldEditsOf(request: TrafficRequest, object: EditedObject): SingleFieldEdit[] {
  const json = jsonOfBody(request.body);
  if (json === undefined)
    return isFormBody(request) || isMultipartBody(request) ? formEdits(request, object) : [];
  const visible = unwrap(object.shown)?.inner ?? {};
  const withBody = (field: string, body: unknown): SingleFieldEdit => ({
    field,
    request: { ...request, body: Buffer.from(JSON.stringify(body)) },
  });
  if (Array.isArray(json) && json.every((each) => 'op' in fields(each))) {
    const operations = json.map((each) => fields(each));
    const preconditions = operations.filter(({ op }) => op === 'test');
    const sent = operations
      .filter(({ op }) => op !== 'test')
      .map(({ path, value }): [string, unknown] => [String(path).slice(1), value]);
    // JSON Patch's `add` also replaces.
    return fieldValuesOf(Object.fromEntries(sent), visible, object).map(([field, value]) =>
      withBody(field, [...preconditions, { op: 'add', path: `/${field}`, value }]),
    );
  }
  const body = unwrap(json);
  if (body === undefined) return [];
  const kept = Object.entries(body.inner).filter(([name, value]) =>
    isKeptField(name, value, object),
  );
  return fieldValuesOf(body.inner, visible, object).map(([field, value]) =>
    withBody(field, body.wrap(Object.fromEntries([...kept, [field, value]]))),
  );
}

/** A name before its value: in JSON, GraphQL, a form, or the header of a multipart field. */
const sentName = /\b\w{1,64}(?="? ?:(?! ?null\b)|\]?=|\]?"\r)/g;

/** The comparable names of the fields in a body, at any depth, except those that are null. */
export function sentNamesOf({ body }: TrafficRequest): Set<string> {
  const text = body.toString('latin1', 0, parsedBytesMax).replaceAll(/%5[BD]/gi, ']');
  return new Set(text.match(sentName)?.map(comparableName));
}

interface Unwrapped {
  readonly inner: JsonObject;
  /** Gives the whole body with other fields. */
  readonly wrap: (inner: JsonObject) => unknown;
}

const envelopes = ['variables', 'params', 'input', 'data', 'attributes', 'patch'];

/** Finds the object's fields, as in `{ "article": { … } }`, GraphQL's input or a batch of one. */
function unwrap(body: unknown): Unwrapped | undefined {
  if (Array.isArray(body)) {
    const item = body.length === 1 ? unwrap(body[0]) : undefined;
    return item && { inner: item.inner, wrap: (inner) => [item.wrap(inner)] };
  }
  if (!isJsonRecord(body)) return undefined;
  const keys = Object.keys(body).filter((name) => !identifiesObject(name));
  for (const key of keys.length === 1 ? keys : envelopes) {
    // Any other list is the value of a field, such as `tags`.
    const isEnvelope = isJsonRecord(body[key]) || envelopes.includes(key);
    const found = isEnvelope ? unwrap(body[key]) : undefined;
    if (found)
      return { inner: found.inner, wrap: (inner) => ({ ...body, [key]: found.wrap(inner) }) };
  }
  return { inner: body, wrap: (inner) => inner };
}

/** `issue[subject]` is the field `subject`. */
const fieldOfInput = (name: string): string => /(\w+)\]?$/.exec(name)?.[1] ?? '';

/** A form sends all its fields, but many frameworks update only those that are present. */
function formEdits(request: TrafficRequest, object: StoredObject): SingleFieldEdit[] {
  const slots = isFormBody(request)
    ? [...new URLSearchParams(request.body.toString())]
    : slotsOf({ ...request, target: '' })
        .filter(({ part }) => part === 'field')
        .map(({ name, value }): [string, string] => [name, value]);
  const kept = slots.filter(
    ([name, value]) => identifiesObject(name) || isKeptField(fieldOfInput(name), value, object),
  );
  const byField = new Map(slots.map((pair) => [fieldOfInput(pair[0]), pair]));
  const sent = [...byField].flatMap(([field, [, value]]): [string, unknown][] => {
    const column = columnOf(field, object.row);
    if (column === undefined) return [];
    // A checkbox has many spellings, so the stored flag is inverted instead.
    const stored = object.row[column];
    return [[field, typeof stored === 'boolean' ? !stored : value]];
  });
  const headers = request.headers
    .filter(([name]) => name !== 'content-type')
    .concat([['content-type', 'application/x-www-form-urlencoded']]);
  return fieldValuesOf(Object.fromEntries(sent), {}, object)
    .filter(([field]) => byField.has(field))
    .map(([field, value]) => {
      const text = String(typeof value === 'boolean' ? Number(value) : value);
      const form = new URLSearchParams([...kept, [byField.get(field)![0], text]]);
      return { field, request: { ...request, headers, body: Buffer.from(String(form)) } };
    });
}
