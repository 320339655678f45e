/**
 * Reads requests and responses as etcd's robustness tests record them. A field of a request that is
 * not known here is refused if it is set: it might change what the request means.
 */
import { dataError } from '../../../src/core/errors.ts';
import { type Watched, watchedField } from '../../../src/core/history/etcd-watched.ts';
import type { Operation } from '../../../src/core/history/operation.ts';

export interface Row {
  readonly key: string;
  readonly value: string;
  readonly modified: number;
  /** 0 in reports that do not record versions. */
  readonly version: number;
}

export type EtcdStep =
  | {
      readonly kind: 'range';
      readonly key: string;
      readonly end: string;
      readonly limit: number;
      readonly keysOnly: boolean;
    }
  | { readonly kind: 'put'; readonly key: string; readonly value: string; readonly lease: string }
  | { readonly kind: 'delete' | 'grant' | 'revoke'; readonly key: string };

export interface StepResult {
  readonly rows: readonly Row[];
  /** Keys in the range, or deleted. */
  readonly count: number;
}

/** Every request as a transaction. What was not observed is undefined. */
export interface EtcdCall {
  readonly f: string;
  readonly conditions: readonly Omit<Row, 'value'>[];
  readonly onSuccess: readonly EtcdStep[];
  readonly onFailure: readonly EtcdStep[];
  readonly revision?: number;
  readonly succeeded?: boolean;
  readonly results?: readonly StepResult[];
  /** Only for a failed request, in a report with watches. */
  readonly watched?: Watched;
}

export const isWatched = ({ revisions }: Watched, revision: number): boolean =>
  revisions.some((range) => range[0] <= revision && revision <= range[1]);

/** Whether the watches allow that the request made this revision. */
export const mayMake = ({ watched }: EtcdCall, revision: number): boolean =>
  watched === undefined || !isWatched(watched, revision) || watched.fitting.includes(revision);

export function etcdCall({ f, input, output, outcome }: Operation): EtcdCall {
  refuseUnknownFields(input, 'Input');
  const isOk = outcome === 'ok';
  const nothing = { f, conditions: [], onSuccess: [], onFailure: [], ...watchedIn(input) };
  if (f === 'compact' || f === 'defragment') return nothing;
  if (f === 'leasegrant') {
    // Without a response the client has no ID, and cannot use the lease.
    const key = leaseOf(needed(input, 'LeaseGrant'));
    return key === noLease ? nothing : { ...nothing, onSuccess: [{ kind: 'grant', key }] };
  }
  const call = isOk ? { ...nothing, revision: Number(needed(output, 'Revision')) } : nothing;
  if (f === 'leaserevoke')
    return { ...call, onSuccess: [{ kind: 'revoke', key: leaseOf(needed(input, 'LeaseRevoke')) }] };
  if (f === 'range') {
    const range = needed(input, 'Range');
    if (!isOk || number(range, 'Revision') !== 0) return call;
    return { ...call, onSuccess: [rangeOf(range)], results: [resultOf(needed(output, 'Range'))] };
  }
  const txn = needed(input, 'Txn');
  const asked = {
    ...call,
    conditions: list(txn, 'Conditions').map((each) => ({
      key: text(each, 'Key'),
      modified: number(each, 'ExpectedRevision'),
      version: number(each, 'ExpectedVersion'),
    })),
    onSuccess: list(txn, 'OperationsOnSuccess').map(stepOf),
    onFailure: list(txn, 'OperationsOnFailure').map(stepOf),
  };
  if (!isOk) return asked;
  const answer = needed(output, 'Txn');
  const results = list(answer, 'Results').map(resultOf);
  return { ...asked, succeeded: field(answer, 'Failure') !== true, results };
}

export const noLease = '0';

const stepFields = ['Type', 'Range', 'Put', 'Delete'];

/** By the field that has the record, or a list of them. */
const requestFields: Readonly<Record<string, readonly string[]>> = {
  Input: [
    'Type',
    'Range',
    'Txn',
    'LeaseGrant',
    'LeaseRevoke',
    'Compact',
    'Defragment',
    watchedField,
  ],
  Range: ['Start', 'End', 'Limit', 'KeysOnly', 'Revision'],
  Txn: ['Conditions', 'OperationsOnSuccess', 'OperationsOnFailure'],
  Conditions: ['Key', 'ExpectedRevision', 'ExpectedVersion'],
  OperationsOnSuccess: stepFields,
  OperationsOnFailure: stepFields,
  Put: ['Key', 'Value', 'LeaseID'],
  Value: ['Value', 'Hash'],
  Delete: ['Key'],
  LeaseGrant: ['LeaseID'],
  LeaseRevoke: ['LeaseID'],
  Compact: ['Revision'],
  Defragment: [],
};

function refuseUnknownFields(record: unknown, name: string): void {
  if (typeof record !== 'object' || record === null || !Object.hasOwn(requestFields, name)) return;
  if (Array.isArray(record)) return record.forEach((each) => refuseUnknownFields(each, name));
  const known = requestFields[name]!;
  for (const [inner, value] of Object.entries(record)) {
    if (known.includes(inner)) refuseUnknownFields(value, inner);
    else if (isSet(value))
      throw dataError(
        `${name} has the field ${JSON.stringify(inner)}, which the model etcd does not know`,
        'it might change what the request means; the report may be of a newer etcd',
      );
  }
}

/** Go writes every field, also those that a request does not use. */
const isSet = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.values(value).some(isSet) : Boolean(value);

function watchedIn(input: unknown): Pick<EtcdCall, 'watched'> {
  const watched = field(input, watchedField);
  if (watched === undefined) return {};
  return {
    watched: {
      revisions: list(watched, 'revisions'),
      fitting: list(watched, 'fitting'),
    } as Watched,
  };
}

function stepOf(step: unknown): EtcdStep {
  const type = text(step, 'Type');
  if (type === 'range-operation') {
    const range = needed(step, 'Range');
    if (number(range, 'Revision') === 0) return rangeOf(range);
    throw dataError('a range in a txn has a Revision, which the model etcd does not know');
  }
  if (type === 'delete-operation')
    return { kind: 'delete', key: text(needed(step, 'Delete'), 'Key') };
  if (type !== 'put-operation') throw dataError(`unknown step ${JSON.stringify(type)} of a txn`);
  const put = needed(step, 'Put');
  return { kind: 'put', key: text(put, 'Key'), value: valueOf(put), lease: leaseOf(put) };
}

function rangeOf(range: unknown): EtcdStep {
  needed(range, 'Start');
  return {
    kind: 'range',
    key: text(range, 'Start'),
    end: text(range, 'End'),
    limit: number(range, 'Limit'),
    keysOnly: typed(range, 'KeysOnly', false),
  };
}

const resultOf = (result: unknown): StepResult => ({
  rows: list(result, 'KVs').map((row) => ({
    key: text(row, 'Key'),
    value: valueOf(row),
    modified: number(row, 'ModRevision'),
    version: number(row, 'Version'),
  })),
  count: number(result, 'Count') + number(result, 'Deleted'),
});

/** The value of a row in the response to a request for keys only. */
export const noValue = '""';

/** Long values are recorded by their hash. */
function valueOf(record: unknown): string {
  const value = field(record, 'Value');
  const hash = number(value, 'Hash');
  return hash === 0 ? JSON.stringify(text(value, 'Value')) : `#${hash}`;
}

const leaseOf = (record: unknown): string => JSON.stringify(field(record, 'LeaseID') ?? 0);

const field = (record: unknown, name: string): unknown =>
  (record as Record<string, unknown> | null | undefined)?.[name] ?? undefined;

function needed(record: unknown, name: string): unknown {
  const value = field(record, name);
  if (value === undefined) throw dataError(`a record of etcd has no ${name}`);
  return value;
}

/** Go may leave out zero values. */
function typed<T>(record: unknown, name: string, zero: T): T {
  const value = field(record, name) ?? zero;
  if (typeof value === typeof zero && Array.isArray(value) === Array.isArray(zero))
    return value as T;
  throw dataError(`${name} in a record of etcd has the wrong type`);
}

const text = (record: unknown, name: string): string => typed(record, name, '');
const number = (record: unknown, name: string): number => typed(record, name, 0);
const list = (record: unknown, name: string): unknown[] => typed(record, name, []);
