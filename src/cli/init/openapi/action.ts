/** The code of the action for one operation. Whatever the file says ends up in a literal. */
import { Code, type Literal, printed } from '../typescript.ts';
import { type SampleBody, sampleBody } from './body.ts';
import type { ApiDocument } from './document.ts';
import type { Linked } from './links.ts';
import type { Operation, Parameter } from './operations.ts';
import { isReference, plainestText, Sampler } from './sample.ts';
import { flattened } from './schema.ts';
import { headerName } from './security.ts';
import { carriesKey, wordsOf } from './selection.ts';
import { ContestedCode, fromVariable, VariableCode } from './variables.ts';

/** Text, or an expression. */
type Scalar = string | Code;

export interface Action extends Pick<SampleBody, 'marked'> {
  readonly name: string;
  readonly operation: Operation;
  /** `({ http, key }) => …`, indented for its place in `actions`. */
  readonly code: string;
  /** The expression of its path. */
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

/** `taken` are the names of other actions; `credentials` are query parameters with an API key. */
export function actionOf(
  document: ApiDocument,
  operation: Operation,
  taken: readonly string[],
  credentials: ReadonlyMap<string, string>,
  linked: Linked,
  collides = false,
): Action {
  const { method, parameters, body, mayConflict } = operation;
  const valuesAt = (place: string): [string, Scalar][] =>
    parameters
      .filter((each) => each.place === place && (each.isRequired || carriesKey(each)))
      .map((each) => [each.name, valueOf(document, each, linked)]);
  const sample = body && sampleBody(document, body, linked, { collides, mayConflict });
  const parts = [
    ...pathParts(document, operation, linked),
    ...[...valuesAt('query'), ...credentials].flatMap(([name, value], at) => [
      `${at === 0 ? '?' : '&'}${encoded(name)}=`,
      inUrl(value),
    ]),
  ];
  const headers = headersOf(operation, valuesAt('header'), valuesAt('cookie'));
  const used = variablesIn([parts, headers, sample?.value ?? null]);
  const variables = ['key', 'id', 'prepared'].filter((name) =>
    used.some(({ variable }) => variable === name),
  );
  const target = templateOf(parts);
  const takesBody = method !== 'get' && (sample !== undefined || headers.size > 0);
  const values = [
    ...(takesBody ? [sample ? bodyValue(sample.value, body) : new Code('undefined')] : []),
    ...(headers.size > 0 ? [new Map([['headers', headers]])] : []),
  ];
  const name = nameOf(operation, taken);
  const head = `({ ${['http', ...variables].join(', ')} }) =>`;
  const call = callCode(method, target, values, '      ');
  const fitsLine = name.length + head.length + call.length <= 92 && !call.includes('\n');
  return {
    name,
    operation,
    code: `${head}${fitsLine ? ' ' : '\n      '}${call}`,
    call: callCode(method, target, values, '    '),
    target,
    variables,
    takesKey: used.some((each) => each instanceof ContestedCode),
    needsSeed: used.some((each) => each.variable === 'key' && !(each instanceof ContestedCode)),
    usesUuid: used.some(({ form }) => form === 'uuid'),
    isIdempotent:
      method !== 'get' && (sample?.hasIdempotencyKey === true || parameters.some(carriesKey)),
    ...(sample?.marked && { marked: sample.marked }),
  };
}

function callCode(method: string, target: string, values: Literal[], indent: string): string {
  const start = `http.${method}(${target}`;
  const width = 96 - indent.length - start.length;
  const hugged = [start, ...values.map((value) => printed(value, indent, width))].join(', ');
  const isPlain =
    values.length < 2 || (hugged.length <= 96 - indent.length && !hugged.includes('\n'));
  return isPlain
    ? `${hugged})`
    : `http.${method}(\n${[new Code(target), ...values].map((value) => `${indent}  ${printed(value, `${indent}  `)},\n`).join('')}${indent})`;
}

function valueOf(document: ApiDocument, parameter: Parameter, linked: Linked): Scalar {
  const { name, place } = parameter;
  const schema = flattened(document, parameter.schema);
  const isUnique = carriesKey(parameter) || /^(x-)?(request|correlation)-?id$/i.test(name);
  if (isUnique)
    return fromVariable('id', schema, name) ?? new VariableCode('id', 'uuid', 'uuid(id)');
  const isKey = place === 'path' || name === 'id' || isReference(name);
  const value =
    linked(name) ??
    (isKey ? fromVariable('key', schema, name) : undefined) ??
    new Sampler(document, linked).value(schema, name);
  // Nothing is known about it, so any value is a guess.
  const isGuess = place === 'path' && value === plainestText;
  return isGuess ? new VariableCode('key', 'number', 'key') : scalarIn(value);
}

/** A URL, a header and a form hold text: of a list, its first item stands for all. */
function scalarIn(value: Literal): Scalar {
  if (Array.isArray(value)) return scalarIn((value as readonly Literal[])[0] ?? '');
  if (value instanceof Code) return value;
  return typeof value === 'object' ? '' : String(value);
}

/** Text and expressions in turn. */
function pathParts(
  document: ApiDocument,
  { prefix, path, parameters }: Operation,
  linked: Linked,
): Scalar[] {
  // Files that are generated from Express routes keep `:id`.
  const steps = path
    .replace(/[?#][^]*/, '')
    .split(/\{([^{}]*)\}|(?<=\/):(\w+)/)
    .filter((each) => each !== undefined);
  const parts = steps.map((step, at) => {
    if (at % 2 === 0) return encodedPath(step);
    const declared = parameters.find(({ name, place }) => place === 'path' && name === step);
    return inUrl(
      valueOf(
        document,
        declared ?? { name: step, place: 'path', isRequired: true, schema: {} },
        linked,
      ),
    );
  });
  return [encodedPath(prefix), ...parts];
}

const encoded = (text: string): string => encodeURIComponent(text.toWellFormed());

/** No backtick, brace, backslash or line break is left. */
const encodedPath = (text: string): string =>
  encodeURI(text.toWellFormed()).replaceAll(/%25([\da-f]{2})/gi, '%$1');

const inUrl = (value: Scalar): Scalar => (value instanceof Code ? value : encoded(value));

function templateOf(parts: readonly Scalar[]): string {
  if (parts.every((part) => typeof part === 'string')) return printed(parts.join(''));
  const inner = (part: Scalar) =>
    typeof part === 'string' ? part : `\${${part.text.replace(/^String\((\w+)\)$/, '$1')}}`;
  return `\`${parts.map(inner).join('')}\``;
}

function headersOf(
  { body }: Operation,
  declared: readonly [string, Scalar][],
  cookies: readonly [string, Scalar][],
): ReadonlyMap<string, Literal> {
  const asHeader = (value: Scalar): Scalar =>
    value instanceof Code ? value : value.replaceAll(/[^ -~]/g, '');
  const isPlainJson = body?.kind !== 'json' || /^application\/json\b|\*/i.test(body.type);
  const cookie = cookies.map(
    ([name, value]) => `${encoded(name)}=${value instanceof Code ? 1 : encoded(value)}`,
  );
  return new Map([
    // OpenAPI says to ignore parameters with these names.
    ...declared
      .filter(([name]) => !/^(accept|content-type|content-length|authorization|host)$/i.test(name))
      .map(([name, value]) => [headerName(name), asHeader(value)] as const),
    ...(isPlainJson ? [] : [['content-type', asHeader(body.type)] as const]),
    ...(cookie.length === 0 ? [] : [['cookie', cookie.join('; ')] as const]),
  ]);
}

function bodyValue(value: Literal, body: Operation['body']): Literal {
  if (body?.kind !== 'form') return value;
  const fields = value instanceof Map ? [...(value as ReadonlyMap<string, Literal>)] : [];
  const texts = fields.map(([name, field]): [string, Literal] => {
    const scalar = scalarIn(field);
    if (!(scalar instanceof VariableCode)) return [name, scalar];
    return [name, scalar.form === 'number' ? new Code(`String(${scalar.text})`) : scalar];
  });
  return new Code(`new URLSearchParams(${printed(new Map(texts), '      ', 50)})`);
}

function variablesIn(value: Literal): VariableCode[] {
  if (value instanceof VariableCode) return [value];
  if (!Array.isArray(value) && !(value instanceof Map)) return [];
  return [...(value.values() as Iterable<Literal>)].flatMap(variablesIn);
}

/** `createOrder` for the id `OrdersController_createOrder`; without an id, `postOrders`. */
function nameOf({ id, method, path }: Operation, taken: readonly string[]): string {
  const own = wordsOf((id ?? '').replace(/^(\w+?)Controller[_.]/, '$1 '));
  const ofPath = wordsOf(path.replaceAll(/\{/g, ' by ')).filter(
    (word) => !/^(api|v\d+)$/.test(word),
  );
  const words =
    /^[a-z]/.test(own[0] ?? '') && own.join('').length <= 40 ? own : [method, ...ofPath];
  const name = words
    .map((word, at) => (at === 0 ? word : word[0]!.toUpperCase() + word.slice(1)))
    .join('')
    .slice(0, 50);
  const isFree = (each: string): boolean => !taken.includes(each) && !(each in Object.prototype);
  let number = 1;
  while (!isFree(number === 1 ? name : name + number)) number += 1;
  return number === 1 ? name : name + number;
}
