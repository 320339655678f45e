/**
 * Turns an update into several edits of one field each. If two clients edit different fields of one
 * object, both changes must remain, which a service that saves the whole object gets wrong.
 */
import type { Literal } from '../typescript.ts';
import type { ApiDocument } from './document.ts';
import type { ApiOperation } from './operations.ts';
import { isReference } from './sample.ts';
import { choicesOf, flattenSchema, type FlatSchema, isNumeric } from './schema.ts';
import { fromVariable } from './variables.ts';

export interface DraftedEdit {
  readonly field: string;
  /** The whole body of the request. */
  readonly body: Literal;
}

const editsMax = 3;

/** Fields that identify the object or its user, or that a server validates or sets itself. */
const unsuitable =
  /^_?(id|uuid|key|code|version|etag|login|handle|sku)$|e-?mail|user_?name|slug|password|secret|token|ur[il]|phone|currency|country|locale|language|zone|colou?r|date|time|(_|ed)at$/i;

/** Names of free text, best first. A new name is riskier, because it may have to be unique. */
const freeText = [
  /description|notes?$|bio$|comment|summary|body|content|text|message|memo/i,
  /title|label|name$/i,
];

/** Returns two or three edits, or none if the schema does not allow a body of a single field. */
export function editsOf(
  document: ApiDocument,
  { method, path, body }: ApiOperation,
): DraftedEdit[] {
  if ((method !== 'patch' && method !== 'put') || body === undefined) return [];
  const outer = flattenSchema(document, body.schema);
  // Some APIs wrap the fields, as in `{ article: { title } }`.
  const [envelope, inner] = outer.properties.size === 1 ? [...outer.properties][0]! : [];
  if (envelope !== undefined && body.kind !== 'json') return [];
  const schema = envelope === undefined ? outer : flattenSchema(document, inner);
  const writable = [...schema.properties]
    .map(([name, raw]) => ({ name, field: flattenSchema(document, raw) }))
    .filter(({ field }) => field.fields['readOnly'] !== true);
  if (writable.some(({ name }) => schema.required.has(name))) return [];
  // If the path has the object's name, a new name or title would move the object.
  const hasNameInPath = /[{:]\w*(name|slug|repo)\}?\/?$/i.test(path);
  const edits = writable
    .filter(({ name }) => !unsuitable.test(name) && !isReference(name))
    .filter(
      ({ name }) => !path.includes(`{${name}}`) && !(hasNameInPath && /^(name|title)$/i.test(name)),
    )
    .toSorted((a, b) => rankOf(a.name, a.field) - rankOf(b.name, b.field))
    .flatMap(({ name, field }) => {
      const value = newValue(name, field);
      if (value === undefined) return [];
      const fields = new Map([[name, value]]);
      return [
        { field: name, body: envelope === undefined ? fields : new Map([[envelope, fields]]) },
      ];
    })
    .slice(0, editsMax);
  return edits.length < 2 ? [] : edits;
}

/**
 * Lower is better. A flag or a choice changes only the first time, and a string that is not free
 * text may have a format that the file does not state.
 */
function rankOf(name: string, field: FlatSchema): number {
  if (field.type === 'boolean' || choicesOf(field).length > 0) return freeText.length + 1;
  if (isNumeric(field)) return freeText.length;
  const index = freeText.findIndex((pattern) => pattern.test(name));
  return index === -1 ? freeText.length + 2 : index;
}

/** A value that the object is unlikely to have: its `id`, or what a new object does not get. */
function newValue(name: string, field: FlatSchema): Literal | undefined {
  if (field.type === 'boolean') return field.fields['default'] !== true;
  const choices = choicesOf(field).filter((each) => typeof each === 'string');
  if (choices.length > 1) return choices.findLast((each) => each !== field.fields['default']);
  return /status|state|type|kind|role/i.test(name) ? undefined : fromVariable('id', field, name);
}
