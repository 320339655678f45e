/** The operations of an API, in one form for OpenAPI 3 and Swagger 2. */
import { fieldsOf, lowerCaseFields } from '../project-files.ts';
import { type ApiDocument, type Fields, listOf, textOf } from './document.ts';

const methods = ['post', 'put', 'patch', 'get', 'delete'] as const;

export interface Operation {
  readonly method: (typeof methods)[number];
  /** As written: `/wallets/{id}`. */
  readonly path: string;
  /** The path of its server, such as `/api/v1`. The host is never used. */
  readonly prefix: string;
  readonly id: string | undefined;
  readonly summary: string;
  readonly parameters: readonly Parameter[];
  readonly body: Body | undefined;
  /** The operation's first 2xx response. */
  readonly response: { readonly schema: unknown; readonly links: unknown };
  /** The names of the security schemes that it needs. */
  readonly security: readonly string[];
  /** It may respond that something exists already. */
  readonly mayConflict: boolean;
  readonly isDeprecated: boolean;
  /** Its response does not end. */
  readonly isStream: boolean;
}

export interface Parameter {
  readonly name: string;
  /** `path`, `query`, `header` or `cookie`. */
  readonly place: string;
  readonly isRequired: boolean;
  readonly schema: Fields;
}

export interface Body {
  readonly type: string;
  readonly kind: 'json' | 'form' | 'other';
  readonly schema: unknown;
  readonly example: unknown;
}

/** In the order of the file. */
export function operationsOf(document: ApiDocument): Operation[] {
  const { root, resolved } = document;
  return Object.entries(resolved(root['paths']))
    .filter(([path]) => !path.startsWith('x-'))
    .flatMap(([path, written]) => {
      const item = lowerCaseFields(resolved(written));
      return Object.keys(item)
        .flatMap((key) => methods.filter((method) => method === key))
        .map((method) => operationOf(document, path, method, item));
    });
}

function operationOf(
  document: ApiDocument,
  path: string,
  method: Operation['method'],
  item: Fields,
): Operation {
  const { root, resolved } = document;
  const own = lowerCaseFields(resolved(item[method]));
  const written = [...listOf(item['parameters']), ...listOf(own['parameters'])].map(resolved);
  // One of the operation replaces the same one of its path.
  const byName = new Map(
    written.map((each) => [`${textOf(each['in'])} ${textOf(each['name'])}`, each]),
  );
  const all = [...byName.values()];
  const parameters = all.map((each) => parameterOf(document, each));
  const requirements = listOf(own['security'] ?? root['security']).map((each) =>
    Object.keys(fieldsOf(each)),
  );
  const responseTypes = Object.values(resolved(own['responses']))
    .flatMap((response) => Object.keys(fieldsOf(resolved(response)['content'])))
    .concat(listOf(own['produces']).map((type) => textOf(type) ?? ''));
  const consumes = listOf(own['consumes'] ?? root['consumes']).map((type) => textOf(type) ?? '');
  const body = bodyOf(document, own['requestbody']) ?? swaggerBodyOf(all, parameters, consumes);
  const success = Object.entries(resolved(own['responses'])).find(([code]) =>
    code.startsWith('2'),
  )?.[1];
  const { schema, links, 'x-links': swaggerLinks } = resolved(success);
  return {
    method,
    path: path.startsWith('/') ? path : `/${path}`,
    prefix: prefixOf(own['servers'] ?? item['servers'] ?? root['servers'], root['basepath']),
    id: textOf(own['operationid']),
    summary: textOf(own['summary']) ?? '',
    parameters,
    body: method === 'get' || method === 'delete' ? undefined : body,
    response: { schema: bodyOf(document, success)?.schema ?? schema, links: links ?? swaggerLinks },
    // The requirements are alternatives, and an empty one allows every client.
    security: requirements.some(({ length }) => length === 0) ? [] : (requirements[0] ?? []),
    mayConflict: Object.entries(resolved(own['responses'])).some(
      ([code, response]) =>
        code === '409' ||
        /already|duplicate/i.test(textOf(resolved(response)['description']) ?? ''),
    ),
    isDeprecated: own['deprecated'] === true,
    isStream: responseTypes.includes('text/event-stream'),
  };
}

/** In Swagger 2, a parameter is its own schema. */
function parameterOf(document: ApiDocument, written: Fields): Parameter {
  const { name, in: place, required, schema, examples: _, ...rest } = written;
  const example = exampleOf(document, written);
  return {
    name: textOf(name) ?? '',
    place: textOf(place)?.toLowerCase() ?? '',
    isRequired: required === true,
    schema: { ...rest, ...(schema !== undefined && { allOf: [schema] }), example },
  };
}

const exampleOf = ({ resolved }: ApiDocument, { example, examples }: Fields): unknown =>
  example ?? resolved(Object.values(fieldsOf(examples))[0])['value'];

const kindOf = (type: string): Body['kind'] => {
  if (/[/+]json\b|^(\*|application)\/\*/i.test(type)) return 'json';
  return /x-www-form-urlencoded/i.test(type) ? 'form' : 'other';
};

const bestOf = (types: readonly string[]): string | undefined =>
  types.find((type) => /^application\/json\b/i.test(type)) ??
  types.find((type) => kindOf(type) === 'json') ??
  types.find((type) => kindOf(type) === 'form') ??
  types[0];

function bodyOf(document: ApiDocument, written: unknown): Body | undefined {
  const content = document.resolved(document.resolved(written)['content']);
  const type = bestOf(Object.keys(content));
  if (type === undefined) return undefined;
  const media = document.resolved(content[type]);
  return { type, kind: kindOf(type), schema: media['schema'], example: exampleOf(document, media) };
}

function swaggerBodyOf(
  written: readonly Fields[],
  parameters: readonly Parameter[],
  consumes: readonly string[],
): Body | undefined {
  const body = written.find((each) => each['in'] === 'body');
  if (body !== undefined) {
    const type = bestOf(consumes) ?? 'application/json';
    return { type, kind: kindOf(type), schema: body['schema'], example: undefined };
  }
  const fields = parameters.filter(({ place }) => place === 'formdata');
  if (fields.length === 0) return undefined;
  const isMultipart =
    fields.some(({ schema }) => schema['type'] === 'file') ||
    /multipart/.test(bestOf(consumes) ?? '');
  const type = isMultipart ? 'multipart/form-data' : 'application/x-www-form-urlencoded';
  const schema = {
    properties: Object.fromEntries(fields.map((field) => [field.name, field.schema])),
    required: fields.filter(({ isRequired }) => isRequired).map(({ name }) => name),
  };
  return { type, kind: kindOf(type), schema, example: undefined };
}

/** A local server is preferred: a public one may be behind a gateway that adds a prefix. */
function prefixOf(servers: unknown, basePath: unknown): string {
  const urls = listOf(servers).map((server) => {
    const { url, variables } = fieldsOf(server);
    const valueOf = (_: string, name: string) =>
      textOf(fieldsOf(fieldsOf(variables)[name])['default']) ?? '';
    return (textOf(url) ?? '').replaceAll(/\{([^{}]*)\}/g, valueOf);
  });
  const local = urls.find((url) => /localhost|127\.0\.0\.1|0\.0\.0\.0|^\/(?!\/)/.test(url));
  const url = local ?? urls[0] ?? textOf(basePath) ?? '';
  const path = url
    .replace(/^([\w+.-]*:)?\/\/[^/]*|^(localhost|[^/]*[.:][^/]*)/, '')
    .replace(/[?#][^]*/, '');
  return path
    .split('/')
    .flatMap((step) => (step === '' ? [] : [`/${step}`]))
    .join('');
}
