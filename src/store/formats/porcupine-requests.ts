/**
 * Interprets `Input` and `Output` of a Porcupine operation. Every Go program defines its own, so a
 * field that is not known here is refused: it might change what the operation means.
 */
import { dataError } from '../../core/errors.ts';
import { shown } from './foreign.ts';
import { renamed, type Renames } from './rename.ts';

export interface Request {
  readonly f: string;
  readonly key?: unknown;
  readonly input: unknown;
  readonly type: 'ok' | 'fail' | 'info';
  readonly output?: unknown;
  readonly error?: unknown;
}

type Fields = ReadonlyMap<string, unknown>;

/** By names in lower case without underscores; anything but an object is its own `value`. */
export function fieldsOf(record: unknown): Fields {
  if (typeof record !== 'object' || record === null || Array.isArray(record))
    return new Map([['value', record]]);
  return new Map(
    Object.entries(record).map(([name, value]) => [name.toLowerCase().replaceAll('_', ''), value]),
  );
}

/** Throws a `data` error without file and line. */
export function requestOf(
  input: unknown,
  output: unknown,
  isPending: boolean,
  renames: Renames,
): Request {
  const asked = fieldsOf(input);
  const answer = fieldsOf(output);
  const error = errorNames
    .map((name) => answer.get(name))
    .find((each) => Boolean(each) && each !== 'OK');
  const isUnknown =
    isPending || error !== undefined || unknownNames.some((name) => answer.get(name) === true);
  const f = functionOf(asked, renames);
  if (etcdRequests.some((name) => asked.has(name)))
    return isUnknown ? { f, input, type: 'info', error } : { f, input, type: 'ok', output };
  if (asked.has('version')) return versioned(renamed(f, renames), asked, answer, isPending);
  refuseOthers('Input', asked, [...functionNames, 'key', 'value', 'from', 'to', 'old', 'new']);
  refuseOthers('Output', answer, [
    ...errorNames,
    ...unknownNames,
    'key',
    'value',
    'ok',
    'exists',
    'found',
  ]);
  const meaning = renamed(f, renames);
  const isRead = ['get', 'read', 'dequeue'].includes(meaning);
  const isCas = ['cas', 'compare-and-set'].includes(meaning);
  const value = isCas ? pairOf(asked) : (asked.get('value') ?? null);
  const request = { f, key: asked.get('key'), input: isRead ? null : value };
  if (isUnknown) return { ...request, type: 'info', error };
  if (isRead && (answer.get('exists') ?? answer.get('found')) === false)
    return { ...request, type: 'ok', output: null };
  if (isCas) {
    const swapped = answer.get('ok') ?? answer.get('value');
    if (typeof swapped !== 'boolean') throw dataError(`Output of ${f} has no Ok`);
    return { ...request, type: swapped ? 'ok' : 'fail', output: value };
  }
  const result = answer.get('value') ?? null;
  // Ok may be false after a timeout, for a missing key, or because only a cas sets it.
  if (answer.get('ok') === false || (!isRead && result === false))
    throw dataError(
      `a false result of ${f} is ambiguous`,
      'record a failure as Error, and a missing key as Exists: false',
    );
  return { ...request, type: 'ok', output: isRead ? result : value };
}

/** MIT 6.5840's store: a put names the version that it replaces. Its errors are responses. */
function versioned(f: string, asked: Fields, answer: Fields, isPending: boolean): Request {
  refuseOthers('Input', asked, [...functionNames, 'key', 'value', 'version']);
  refuseOthers('Output', answer, ['err', 'value', 'version']);
  if (f !== 'get' && f !== 'put')
    throw dataError(`${f} has a Version, which only get and put take`, 'use --rename 0=get,1=put');
  const stateIn = (fields: Fields) => [fields.get('value') ?? '', fields.get('version') ?? null];
  const input = f === 'put' ? stateIn(asked) : null;
  const request = { f: `${versionedPrefix}${f}`, key: asked.get('key'), input };
  const error = answer.get('err') ?? '';
  const responses: unknown[] = ['', 'OK', 'ErrNoKey', ...(f === 'put' ? putErrors : [])];
  if (isPending || !responses.includes(error)) return { ...request, type: 'info', error };
  if (f === 'put') return { ...request, type: 'ok', output: error === '' ? 'OK' : error };
  return { ...request, type: 'ok', output: error === 'ErrNoKey' ? ['', 0] : stateIn(answer) };
}

const versionedPrefix = 'versioned-';
const putErrors = ['ErrVersion', 'ErrMaybe'];

export const isVersioned = ({ f }: Request): boolean => f.startsWith(versionedPrefix);

const functionNames = ['op', 'operation', 'type', 'kind', 'f'];
const errorNames = ['err', 'error', 'clienterror'];
const unknownNames = ['unknown', 'persisted', 'partialresponse'];
const etcdRequests = ['range', 'txn', 'leasegrant', 'leaserevoke', 'defragment', 'compact'];

function functionOf(asked: Fields, renames: Renames): string {
  const op = functionNames.map((name) => asked.get(name)).find((each) => each !== undefined);
  if (op === undefined)
    throw dataError('Input has no Op', 'Go writes only fields whose names begin with a capital');
  const name = typeof op === 'string' ? op : shown(op);
  if (Object.hasOwn(renames, name)) return name;
  if (typeof op === 'string') return name.toLowerCase();
  throw dataError(
    `Op is ${name}, which needs a name`,
    "for Porcupine's key-value model: --rename 0=get,1=put,2=append; for MIT 6.5840's: --rename 0=get,1=put",
  );
}

function pairOf(asked: Fields): unknown {
  const value = asked.get('value');
  if (!asked.has('from') && !asked.has('old')) return value;
  return [
    asked.get('from') ?? asked.get('old') ?? null,
    asked.get('to') ?? asked.get('new') ?? value ?? null,
  ];
}

function refuseOthers(part: string, fields: Fields, known: readonly string[]): void {
  const other = fields.keys().find((name) => !known.includes(name));
  if (other !== undefined)
    throw dataError(`${part} has the unknown field ${shown(other)}`, `known: ${known.join(', ')}`);
}
