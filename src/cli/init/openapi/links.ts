/**
 * Finds the operations that create what others use, so that `prepare` can call them: by the `links`
 * of a response, or because `POST /orders` returns the `id` for `/orders/{id}` and `orderId`.
 */
import { fieldsOf } from '../project-files.ts';
import { accessor, type Code } from '../typescript.ts';
import { type ApiDocument, decoded, type Fields, textOf } from './document.ts';
import type { Operation } from './operations.ts';
import { flattened } from './schema.ts';
import { wordsOf } from './selection.ts';
import { VariableCode } from './variables.ts';

/** The value for a parameter or a field of the body, if it comes from a prepared object. */
export type Linked = (name: string) => Code | undefined;

export interface Links<Request> {
  readonly of: (operation: Operation) => Linked;
  /** The requests whose results were used so far, each after those that it needs. */
  readonly prepared: ReadonlyMap<string, Request>;
}

const creatorsMax = 8;

export function linksOf<Request>(
  document: ApiDocument,
  operations: readonly Operation[],
  requestOf: (creator: Operation, linked: Linked) => Request,
): Links<Request> {
  const posts = operations.filter(({ method }) => method === 'post');
  const prepared = new Map<string, Request>();
  const fields = new Map<Operation, string | undefined>();
  const fieldFor = (creator: Operation): string | undefined => {
    if (fields.has(creator) || fields.size >= creatorsMax) return fields.get(creator);
    // This ends a cycle of creators.
    fields.set(creator, undefined);
    const request = requestOf(creator, of(creator));
    const noun = nounOf(creator);
    const field = prepared.has(noun) ? `${noun}_${prepared.size}` : noun;
    prepared.set(field, request);
    fields.set(creator, field);
    return field;
  };
  const of =
    (operation: Operation): Linked =>
    (name) => {
      for (const find of [declared, byPath, byName])
        for (const creator of posts.filter((each) => each !== operation)) {
          const steps = find(document, creator, operation, name);
          const field = steps && fieldFor(creator);
          if (steps && field !== undefined)
            return new VariableCode('prepared', 'string', accessor('prepared', [field, ...steps]));
        }
      return undefined;
    };
  return { of, prepared };
}

/** The path to the value in the creator's response. */
type Find = (
  document: ApiDocument,
  creator: Operation,
  user: Operation,
  name: string,
) => readonly string[] | undefined;

const declared: Find = ({ resolved }, creator, user, name) => {
  const pointers = Object.values(resolved(creator.response.links))
    .map(resolved)
    .filter((link) => leadsTo(link, user))
    .flatMap((link) =>
      Object.entries({ ...fieldsOf(link['requestBody']), ...fieldsOf(link['parameters']) }),
    )
    .filter(([key]) => key.replace(/^(path|query|header)\./, '') === name)
    .map(([, value]) => (textOf(value) ?? '').replace(/^\{(.*)\}$/, '$1'))
    .map((expression) => /^\$response\.body(?:#(.*))?$/s.exec(expression));
  const match = pointers.find((each) => each !== null);
  return match && (match[1] ?? '').split('/').slice(1).map(unescaped);
};

const unescaped = (step: string): string => step.replaceAll('~1', '/').replaceAll('~0', '~');

const leadsTo = ({ operationId, operationRef }: Fields, { id, path, method }: Operation): boolean =>
  (id !== undefined && operationId === id) ||
  unescaped(decoded(textOf(operationRef) ?? '')).endsWith(`#/paths/${path}/${method}`);

const shapeOf = (path: string): string => path.replaceAll(/\{[^{}]*\}/g, '{}').replace(/\/$/, '');

const byPath: Find = (document, creator, { path }, name) => {
  const end = path.indexOf(`/{${name}}`);
  if (end < 0 || shapeOf(path.slice(0, end)) !== shapeOf(creator.path)) return undefined;
  return fieldIn(document, creator, [name, wordsOf(name).at(-1) ?? '', 'id', '_id']);
};

const byName: Find = (document, creator, _, name) =>
  wordsOf(name).join('') === `${nounOf(creator)}id`
    ? fieldIn(document, creator, [name, 'id', '_id'])
    : undefined;

/** The first of `names` in the response, also in an envelope such as `{ data: { id } }`. */
export function fieldIn(
  document: ApiDocument,
  { response }: Operation,
  names: readonly string[],
): readonly string[] | undefined {
  const search = (schema: unknown): string | undefined => {
    const { properties } = flattened(document, schema);
    return names.find((name) => properties.has(name));
  };
  const direct = search(response.schema);
  if (direct !== undefined) return [direct];
  const { properties } = flattened(document, response.schema);
  for (const [outer, schema] of properties) {
    const isEnvelope = properties.size === 1 || /^(data|result|tokens?)$/.test(outer);
    const inner = isEnvelope ? search(schema) : undefined;
    if (inner !== undefined) return [outer, inner];
  }
  return undefined;
}

/** `category` for `/shops/{id}/categories`. */
const nounOf = ({ path }: Operation): string =>
  wordsOf(shapeOf(path).split('/').at(-1)!)
    .join('')
    .replace(/ies$/, 'y')
    .replace(/(?<=ss|x|ch|sh)es$|(?<!s)s$/, '') || 'object';
