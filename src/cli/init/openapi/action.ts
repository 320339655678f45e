/**
 * Generates the source code of a workload action from one OpenAPI operation. Strings from the
 * OpenAPI file only ever end up inside literals, so the file cannot inject code.
 *
 * An action can read three variables: `key` is a small number that clients share so that they
 * collide, `id` is unique in the run, and `prepared` holds the objects that were created before the
 * load. A `VariableCode` is an expression that uses one of them, and a `ContestedCode` one that
 * puts `key` into a unique field.
 */
import { RawCode, type Literal, printLiteral } from '../typescript.ts';
import { type SampleBody, sampleBody } from './body.ts';
import type { ApiDocument } from './document.ts';
import type { DraftedEdit } from './edits.ts';
import type { LinkedValues } from './links.ts';
import type { ApiOperation, Parameter } from './operations.ts';
import { isReference, defaultSampleString, Sampler } from './sample.ts';
import { flattenSchema } from './schema.ts';
import { headerName } from './security.ts';
import { carriesIdempotencyKey, identifierWords } from './selection.ts';
import { ContestedCode, fromVariable, VariableCode } from './variables.ts';

/** A plain string, or an expression to emit as code. */
type Scalar = string | RawCode;

export interface GeneratedAction extends Pick<SampleBody, 'marked'> {
  readonly name: string;
  readonly operation: ApiOperation;
  /** The action's function, `({ http, key }) => …`, indented for the `actions` object. */
  readonly code: string;
  /** The expression for the request's path and query. */
  readonly target: string;
  /** `http.post(…)`, indented for a statement of `login` or `prepare`. */
  readonly call: string;
  /** Which of `key`, `id` and `prepared` the action reads. */
  readonly variables: readonly string[];
  /** It sends `key` as a unique value, so it succeeds once for each key. */
  readonly takesKey: boolean;
  /** It sends `key` as the id of an object that must exist. */
  readonly needsSeed: boolean;
  readonly usesUuid: boolean;
  /** The file says that it takes an idempotency key. */
  readonly isIdempotent: boolean;
}

export interface ActionVariant {
  /** Clients of the same key send the same unique values, so that they compete. */
  readonly collides?: boolean;
  /** The action changes only this field. */
  readonly edit?: DraftedEdit;
}

/**
 * Generates the action. `takenNames` are the names of other actions, `credentials` are query
 * parameters with an API key, and `linked` supplies values from prepared objects.
 */
export function actionOf(
  document: ApiDocument,
  operation: ApiOperation,
  takenNames: readonly string[],
  credentials: ReadonlyMap<string, string>,
  linked: LinkedValues,
  { collides = false, edit }: ActionVariant = {},
): GeneratedAction {
  const { method, parameters, body, mayConflict } = operation;
  // Only required parameters are sent, and those that take an idempotency key
  // (`carriesIdempotencyKey`).
  const parametersIn = (location: string): [string, Scalar][] =>
    parameters
      .filter(
        (each) => each.location === location && (each.isRequired || carriesIdempotencyKey(each)),
      )
      .map((each) => [each.name, valueOf(document, each, linked)]);
  const sampled: SampleBody | undefined = edit
    ? { value: edit.body, hasIdempotencyKey: false }
    : body && sampleBody(document, body, linked, { collides, mayConflict });
  const urlParts = [
    ...pathParts(document, operation, linked),
    ...[...parametersIn('query'), ...credentials].flatMap(([name, value], index) => [
      `${index === 0 ? '?' : '&'}${encoded(name)}=`,
      urlEncoded(value),
    ]),
  ];
  const headers = headersOf(operation, parametersIn('header'), parametersIn('cookie'));
  const used = variablesIn([urlParts, headers, sampled?.value ?? null]);
  const variables = ['key', 'id', 'prepared'].filter((name) =>
    used.some(({ variable }) => variable === name),
  );
  const target = templateOf(urlParts);
  const takesBody = method !== 'get' && (sampled !== undefined || headers.size > 0);
  // The arguments after the URL. The body precedes the headers, so it may be a placeholder.
  const callArguments = [
    ...(takesBody ? [sampled ? bodyValue(sampled.value, body) : new RawCode('undefined')] : []),
    ...(headers.size > 0 ? [new Map([['headers', headers]])] : []),
  ];
  const name = nameOf(operation, edit?.field ?? '', takenNames);
  const head = `({ ${['http', ...variables].join(', ')} }) =>`;
  const call = callCode(method, target, callArguments, '      ');
  // 92 columns leave room for the indentation and punctuation in a line of 100.
  const fitsLine = name.length + head.length + call.length <= 92 && !call.includes('\n');
  return {
    name,
    operation,
    code: `${head}${fitsLine ? ' ' : '\n      '}${call}`,
    call: callCode(method, target, callArguments, '    '),
    target,
    variables,
    takesKey: used.some((each) => each instanceof ContestedCode),
    needsSeed: used.some((each) => each.variable === 'key' && !(each instanceof ContestedCode)),
    usesUuid: used.some(({ form }) => form === 'uuid'),
    isIdempotent:
      method !== 'get' &&
      (sampled?.hasIdempotencyKey === true || parameters.some(carriesIdempotencyKey)),
    ...(sampled?.marked && { marked: sampled.marked }),
  };
}

/** Prints an `http` call: inline if it is short, and otherwise with one argument on each line. */
function callCode(method: string, target: string, values: Literal[], indent: string): string {
  const start = `http.${method}(${target}`;
  const width = 96 - indent.length - start.length;
  const inline = [start, ...values.map((value) => printLiteral(value, indent, width))].join(', ');
  const isPlain =
    values.length < 2 || (inline.length <= 96 - indent.length && !inline.includes('\n'));
  return isPlain
    ? `${inline})`
    : `http.${method}(\n${[new RawCode(target), ...values].map((value) => `${indent}  ${printLiteral(value, `${indent}  `)},\n`).join('')}${indent})`;
}

/** Chooses a parameter's value: a unique id, a prepared value, the key, or a sample. */
function valueOf(document: ApiDocument, parameter: Parameter, linked: LinkedValues): Scalar {
  const { name, location } = parameter;
  const schema = flattenSchema(document, parameter.schema);
  const isUnique =
    carriesIdempotencyKey(parameter) || /^(x-)?(request|correlation)-?id$/i.test(name);
  if (isUnique)
    return fromVariable('id', schema, name) ?? new VariableCode('id', 'uuid', 'uuid(id)');
  const isKey = location === 'path' || name === 'id' || isReference(name);
  const value =
    linked(name) ??
    (isKey ? fromVariable('key', schema, name) : undefined) ??
    new Sampler(document, linked).value(schema, name);
  // Nothing is known about this path parameter, so `key` is as good a guess as any.
  const isGuess = location === 'path' && value === defaultSampleString;
  return isGuess ? new VariableCode('key', 'number', 'key') : scalarIn(value);
}

/**
 * Reduces a value to a scalar for a URL, header or form. A list is represented by its first item.
 */
function scalarIn(value: Literal): Scalar {
  if (Array.isArray(value)) return scalarIn((value as readonly Literal[])[0] ?? '');
  if (value instanceof RawCode) return value;
  return typeof value === 'object' ? '' : String(value);
}

/** Splits the path into alternating literal parts and parameter values. */
function pathParts(
  document: ApiDocument,
  { prefix, path, parameters }: ApiOperation,
  linked: LinkedValues,
): Scalar[] {
  // Splitting at `{name}` and `:name` puts the parameters' names at the odd indices.
  // Files that are generated from Express routes keep `:id`.
  const segments = path
    .replace(/[?#][^]*/, '')
    .split(/\{([^{}]*)\}|(?<=\/):(\w+)/)
    .filter((each) => each !== undefined);
  const parts = segments.map((segment, index) => {
    if (index % 2 === 0) return encodedPath(segment);
    const declared = parameters.find(
      ({ name, location }) => location === 'path' && name === segment,
    );
    return urlEncoded(
      valueOf(
        document,
        declared ?? { name: segment, location: 'path', isRequired: true, schema: {} },
        linked,
      ),
    );
  });
  return [encodedPath(prefix), ...parts];
}

const encoded = (text: string): string => encodeURIComponent(text.toWellFormed());

/**
 * Percent-encodes a path, except for its existing escapes. That also makes it safe in a template
 * literal.
 */
const encodedPath = (text: string): string =>
  encodeURI(text.toWellFormed()).replaceAll(/%25([\da-f]{2})/gi, '%$1');

const urlEncoded = (value: Scalar): Scalar => (value instanceof RawCode ? value : encoded(value));

/**
 * Joins the parts as a string literal, or as a template if one is code. `String(x)` becomes `x`.
 */
function templateOf(parts: readonly Scalar[]): string {
  if (parts.every((part) => typeof part === 'string')) return printLiteral(parts.join(''));
  const inner = (part: Scalar) =>
    typeof part === 'string' ? part : `\${${part.text.replace(/^String\((\w+)\)$/, '$1')}}`;
  return `\`${parts.map(inner).join('')}\``;
}

/**
 * The request's headers: the declared ones, the content type unless it is plain JSON, and the
 * cookies.
 */
function headersOf(
  { body }: ApiOperation,
  declared: readonly [string, Scalar][],
  cookies: readonly [string, Scalar][],
): ReadonlyMap<string, Literal> {
  // Keep only printable ASCII.
  const asHeaderValue = (value: Scalar): Scalar =>
    value instanceof RawCode ? value : value.replaceAll(/[^ -~]/g, '');
  const isPlainJson = body?.kind !== 'json' || /^application\/json\b|\*/i.test(body.type);
  const cookie = cookies.map(
    ([name, value]) => `${encoded(name)}=${value instanceof RawCode ? 1 : encoded(value)}`,
  );
  return new Map([
    // OpenAPI says to ignore parameters with these names.
    ...declared
      .filter(([name]) => !/^(accept|content-type|content-length|authorization|host)$/i.test(name))
      .map(([name, value]) => [headerName(name), asHeaderValue(value)] as const),
    ...(isPlainJson ? [] : [['content-type', asHeaderValue(body.type)] as const]),
    ...(cookie.length === 0 ? [] : [['cookie', cookie.join('; ')] as const]),
  ]);
}

/**
 * A form body is wrapped in `URLSearchParams`, with every field as a string. Others stay as they
 * are.
 */
function bodyValue(value: Literal, body: ApiOperation['body']): Literal {
  if (body?.kind !== 'form') return value;
  const fields = value instanceof Map ? [...(value as ReadonlyMap<string, Literal>)] : [];
  const formFields = fields.map(([name, field]): [string, Literal] => {
    const scalar = scalarIn(field);
    if (!(scalar instanceof VariableCode)) return [name, scalar];
    return [name, scalar.form === 'number' ? new RawCode(`String(${scalar.text})`) : scalar];
  });
  return new RawCode(`new URLSearchParams(${printLiteral(new Map(formFields), '      ', 50)})`);
}

function variablesIn(value: Literal): VariableCode[] {
  if (value instanceof VariableCode) return [value];
  if (!Array.isArray(value) && !(value instanceof Map)) return [];
  return [...(value.values() as Iterable<Literal>)].flatMap(variablesIn);
}

/**
 * The action's name, from the operation's id: `ordersCreate` for `OrdersController_create`. Without
 * a usable id it comes from the method and the path: `postOrders`. The `field` of an edit is
 * appended. A name that is taken gets a number.
 */
function nameOf(
  { id, method, path }: ApiOperation,
  field: string,
  takenNames: readonly string[],
): string {
  const idWords = identifierWords((id ?? '').replace(/^(\w+?)Controller[_.]/, '$1 '));
  const pathWords = identifierWords(path.replaceAll(/\{/g, ' by ')).filter(
    (word) => !/^(api|v\d+)$/.test(word),
  );
  const words =
    /^[a-z]/.test(idWords[0] ?? '') && idWords.join('').length <= 40
      ? idWords
      : [method, ...pathWords];
  const name = [...words, ...identifierWords(field)]
    .map((word, index) => (index === 0 ? word : word[0]!.toUpperCase() + word.slice(1)))
    .join('')
    .slice(0, 50);
  const isFree = (each: string): boolean =>
    !takenNames.includes(each) && !(each in Object.prototype);
  let suffix = 1;
  while (!isFree(suffix === 1 ? name : name + suffix)) suffix += 1;
  return suffix === 1 ? name : name + suffix;
}
