/**
 * Interprets `Input` and `Output` of an operation of Porcupine, a linearizability checker in Go.
 * Every Go program defines its own, so a field that is not known here is refused: it might change
 * what the operation means. The outcome `info` means that it is unknown whether the operation took
 * effect.
 */
import { dataError } from '../../core/errors.ts';
import { shortJson } from './foreign.ts';
import { renamed, type Renames } from './rename.ts';

export interface PorcupineRequest {
  readonly f: string;
  readonly key?: unknown;
  readonly input: unknown;
  readonly type: 'ok' | 'fail' | 'info';
  readonly output?: unknown;
  readonly error?: unknown;
}

type Fields = ReadonlyMap<string, unknown>;

/**
 * The record's fields, with names in lower case and without underscores. A record that is not an
 * object becomes the field `value`.
 */
export function normalisedFieldsOf(record: unknown): Fields {
  if (typeof record !== 'object' || record === null || Array.isArray(record))
    return new Map([['value', record]]);
  return new Map(
    Object.entries(record).map(([name, value]) => [name.toLowerCase().replaceAll('_', ''), value]),
  );
}

/** Interprets one operation. Throws a `data` error, to which the caller adds file and line. */
export function porcupineRequestOf(
  input: unknown,
  output: unknown,
  isPending: boolean,
  renames: Renames,
): PorcupineRequest {
  const inputFields = normalisedFieldsOf(input);
  const outputFields = normalisedFieldsOf(output);
  const error = errorNames
    .map((name) => outputFields.get(name))
    .find((each) => Boolean(each) && each !== 'OK');
  const isUnknown =
    isPending ||
    error !== undefined ||
    unknownNames.some((name) => outputFields.get(name) === true);
  const f = functionOf(inputFields, renames);
  // There are three kinds. Requests of etcd pass through unchanged, and versioned ones have their
  // own function. The rest of this function handles plain registers, maps and queues.
  if (etcdRequests.some((name) => inputFields.has(name)))
    return isUnknown ? { f, input, type: 'info', error } : { f, input, type: 'ok', output };
  if (inputFields.has('version'))
    return versionedRequest(renamed(f, renames), inputFields, outputFields, isPending);
  rejectUnknownFields('Input', inputFields, [
    ...functionNames,
    'key',
    'value',
    'from',
    'to',
    'old',
    'new',
  ]);
  rejectUnknownFields('Output', outputFields, [
    ...errorNames,
    ...unknownNames,
    'key',
    'value',
    'ok',
    'exists',
    'found',
  ]);
  const renamedF = renamed(f, renames);
  const isRead = ['get', 'read', 'dequeue'].includes(renamedF);
  const isCas = ['cas', 'compare-and-set'].includes(renamedF);
  const value = isCas ? casArguments(inputFields) : (inputFields.get('value') ?? null);
  const request = { f, key: inputFields.get('key'), input: isRead ? null : value };
  if (isUnknown) return { ...request, type: 'info', error };
  if (isRead && (outputFields.get('exists') ?? outputFields.get('found')) === false)
    return { ...request, type: 'ok', output: null };
  if (isCas) {
    const swapped = outputFields.get('ok') ?? outputFields.get('value');
    if (typeof swapped !== 'boolean') throw dataError(`Output of ${f} has no Ok`);
    return { ...request, type: swapped ? 'ok' : 'fail', output: value };
  }
  const result = outputFields.get('value') ?? null;
  // A false result is refused, because it may mean a timeout, a missing key, or just that only a
  // compare-and-set ever sets Ok.
  if (outputFields.get('ok') === false || (!isRead && result === false))
    throw dataError(
      `a false result of ${f} is ambiguous`,
      'record a failure as Error, and a missing key as Exists: false',
    );
  return { ...request, type: 'ok', output: isRead ? result : value };
}

/**
 * Interprets a request to the key-value store of MIT's course 6.5840, where a put names the version
 * that it replaces. Errors such as ErrVersion are regular results there, so they become the output
 * of an `ok`; any other error makes the outcome unknown.
 */
function versionedRequest(
  f: string,
  inputFields: Fields,
  outputFields: Fields,
  isPending: boolean,
): PorcupineRequest {
  rejectUnknownFields('Input', inputFields, [...functionNames, 'key', 'value', 'version']);
  rejectUnknownFields('Output', outputFields, ['err', 'value', 'version']);
  if (f !== 'get' && f !== 'put')
    throw dataError(`${f} has a Version, which only get and put take`, 'use --rename 0=get,1=put');
  const stateIn = (fields: Fields) => [fields.get('value') ?? '', fields.get('version') ?? null];
  const input = f === 'put' ? stateIn(inputFields) : null;
  const request = { f: `${versionedPrefix}${f}`, key: inputFields.get('key'), input };
  const error = outputFields.get('err') ?? '';
  const responses: unknown[] = ['', 'OK', 'ErrNoKey', ...(f === 'put' ? putErrors : [])];
  if (isPending || !responses.includes(error)) return { ...request, type: 'info', error };
  if (f === 'put') return { ...request, type: 'ok', output: error === '' ? 'OK' : error };
  return { ...request, type: 'ok', output: error === 'ErrNoKey' ? ['', 0] : stateIn(outputFields) };
}

const versionedPrefix = 'versioned-';
const putErrors = ['ErrVersion', 'ErrMaybe'];

export const isVersionedRequest = ({ f }: PorcupineRequest): boolean =>
  f.startsWith(versionedPrefix);

const functionNames = ['op', 'operation', 'type', 'kind', 'f'];
const errorNames = ['err', 'error', 'clienterror'];
/** Output fields that, if true, make the outcome unknown. */
const unknownNames = ['unknown', 'persisted', 'partialresponse'];
const etcdRequests = ['range', 'txn', 'leasegrant', 'leaserevoke', 'defragment', 'compact'];

/** The operation's function, before renaming. A numeric one must have a name in `renames`. */
function functionOf(inputFields: Fields, renames: Renames): string {
  const op = functionNames.map((name) => inputFields.get(name)).find((each) => each !== undefined);
  if (op === undefined)
    throw dataError('Input has no Op', 'Go writes only fields whose names begin with a capital');
  const name = typeof op === 'string' ? op : shortJson(op);
  if (Object.hasOwn(renames, name)) return name;
  if (typeof op === 'string') return name.toLowerCase();
  throw dataError(
    `Op is ${name}, which needs a name`,
    "for Porcupine's key-value model: --rename 0=get,1=put,2=append; for MIT 6.5840's: --rename 0=get,1=put",
  );
}

function casArguments(inputFields: Fields): unknown {
  const value = inputFields.get('value');
  if (!inputFields.has('from') && !inputFields.has('old')) return value;
  return [
    inputFields.get('from') ?? inputFields.get('old') ?? null,
    inputFields.get('to') ?? inputFields.get('new') ?? value ?? null,
  ];
}

function rejectUnknownFields(part: string, fields: Fields, known: readonly string[]): void {
  const other = fields.keys().find((name) => !known.includes(name));
  if (other !== undefined)
    throw dataError(
      `${part} has the unknown field ${shortJson(other)}`,
      `known: ${known.join(', ')}`,
    );
}
