/**
 * Parses requests and responses as etcd's robustness tests record them. A request that sets an
 * unknown field is rejected, because the field might change what the request means.
 */
import { dataError } from '../../../src/core/errors.ts';
import { type Watched, watchedField } from '../../../src/core/history/etcd-watched.ts';
import type { Operation } from '../../../src/core/history/operation.ts';

/** A key as a read returns it. `modified` is the revision of its last change. */
export interface EtcdRow {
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

export interface EtcdStepResult {
  readonly rows: readonly EtcdRow[];
  /** Keys in the range, or deleted. */
  readonly count: number;
}

/** Any request, normalised to a transaction. Fields that were not observed are undefined. */
export interface EtcdCall {
  readonly f: string;
  readonly conditions: readonly Omit<EtcdRow, 'value'>[];
  readonly onSuccess: readonly EtcdStep[];
  readonly onFailure: readonly EtcdStep[];
  readonly revision?: number;
  readonly succeeded?: boolean;
  readonly results?: readonly EtcdStepResult[];
  /**
   * What the watches saw: the ranges of `revisions` that they cover, and the `fitting` ones, whose
   * changes match this request. Only for a failed request, in a report with watches.
   */
  readonly watched?: Watched;
}

export const isWatched = ({ revisions }: Watched, revision: number): boolean =>
  revisions.some((range) => range[0] <= revision && revision <= range[1]);

/** Whether the watches allow that the request made this revision. */
export const watchesAllowRevision = ({ watched }: EtcdCall, revision: number): boolean =>
  watched === undefined || !isWatched(watched, revision) || watched.fitting.includes(revision);

/** Normalises a request and its response. Throws a `data` error for a malformed record. */
export function etcdCall({ f, input, output, outcome }: Operation): EtcdCall {
  refuseUnknownFields(input, 'Input');
  const isOk = outcome === 'ok';
  const emptyCall = { f, conditions: [], onSuccess: [], onFailure: [], ...watchedIn(input) };
  if (f === 'compact' || f === 'defragment') return emptyCall;
  if (f === 'leasegrant') {
    // Without a response the client has no ID, and cannot use the lease.
    const key = leaseOf(requiredField(input, 'LeaseGrant'));
    return key === noLease ? emptyCall : { ...emptyCall, onSuccess: [{ kind: 'grant', key }] };
  }
  const call = isOk
    ? { ...emptyCall, revision: Number(requiredField(output, 'Revision')) }
    : emptyCall;
  if (f === 'leaserevoke')
    return {
      ...call,
      onSuccess: [{ kind: 'revoke', key: leaseOf(requiredField(input, 'LeaseRevoke')) }],
    };
  if (f === 'range') {
    const range = requiredField(input, 'Range');
    // A read without a response, or of a past revision, is not checked.
    if (!isOk || numberField(range, 'Revision') !== 0) return call;
    return {
      ...call,
      onSuccess: [rangeOf(range)],
      results: [resultOf(requiredField(output, 'Range'))],
    };
  }
  const txn = requiredField(input, 'Txn');
  const request = {
    ...call,
    conditions: listField(txn, 'Conditions').map((each) => ({
      key: stringField(each, 'Key'),
      modified: numberField(each, 'ExpectedRevision'),
      version: numberField(each, 'ExpectedVersion'),
    })),
    onSuccess: listField(txn, 'OperationsOnSuccess').map(stepOf),
    onFailure: listField(txn, 'OperationsOnFailure').map(stepOf),
  };
  if (!isOk) return request;
  const response = requiredField(output, 'Txn');
  const results = listField(response, 'Results').map(resultOf);
  return { ...request, succeeded: field(response, 'Failure') !== true, results };
}

export const noLease = '0';

const stepFields = ['Type', 'Range', 'Put', 'Delete'];

/** The known fields of each record, by the name of the field that holds the record. */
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

/**
 * Whether a field has anything but zero values. Its presence alone means nothing, because Go writes
 * every field, also those that a request does not use.
 */
const isSet = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.values(value).some(isSet) : Boolean(value);

function watchedIn(input: unknown): Pick<EtcdCall, 'watched'> {
  const watched = field(input, watchedField);
  if (watched === undefined) return {};
  return {
    watched: {
      revisions: listField(watched, 'revisions'),
      fitting: listField(watched, 'fitting'),
    } as Watched,
  };
}

function stepOf(step: unknown): EtcdStep {
  const type = stringField(step, 'Type');
  if (type === 'range-operation') {
    const range = requiredField(step, 'Range');
    if (numberField(range, 'Revision') === 0) return rangeOf(range);
    throw dataError('a range in a txn has a Revision, which the model etcd does not know');
  }
  if (type === 'delete-operation')
    return { kind: 'delete', key: stringField(requiredField(step, 'Delete'), 'Key') };
  if (type !== 'put-operation') throw dataError(`unknown step ${JSON.stringify(type)} of a txn`);
  const put = requiredField(step, 'Put');
  return { kind: 'put', key: stringField(put, 'Key'), value: valueOf(put), lease: leaseOf(put) };
}

function rangeOf(range: unknown): EtcdStep {
  requiredField(range, 'Start');
  return {
    kind: 'range',
    key: stringField(range, 'Start'),
    end: stringField(range, 'End'),
    limit: numberField(range, 'Limit'),
    keysOnly: typedField(range, 'KeysOnly', false),
  };
}

const resultOf = (result: unknown): EtcdStepResult => ({
  rows: listField(result, 'KVs').map((row) => ({
    key: stringField(row, 'Key'),
    value: valueOf(row),
    modified: numberField(row, 'ModRevision'),
    version: numberField(row, 'Version'),
  })),
  count: numberField(result, 'Count') + numberField(result, 'Deleted'),
});

/** The value of a row in the response to a request for keys only. */
export const keysOnlyValue = '""';

/** The value as JSON, or as `#hash` for a long one, which etcd's tests record only by its hash. */
function valueOf(record: unknown): string {
  const value = field(record, 'Value');
  const hash = numberField(value, 'Hash');
  return hash === 0 ? JSON.stringify(stringField(value, 'Value')) : `#${hash}`;
}

const leaseOf = (record: unknown): string => JSON.stringify(field(record, 'LeaseID') ?? 0);

const field = (record: unknown, name: string): unknown =>
  (record as Record<string, unknown> | null | undefined)?.[name] ?? undefined;

function requiredField(record: unknown, name: string): unknown {
  const value = field(record, name);
  if (value === undefined) throw dataError(`a record of etcd has no ${name}`);
  return value;
}

/**
 * A field of the same type as `zero`, which is also the default, because Go may leave out zero
 * values.
 */
function typedField<T>(record: unknown, name: string, zero: T): T {
  const value = field(record, name) ?? zero;
  if (typeof value === typeof zero && Array.isArray(value) === Array.isArray(zero))
    return value as T;
  throw dataError(`${name} in a record of etcd has the wrong type`);
}

const stringField = (record: unknown, name: string): string => typedField(record, name, '');
const numberField = (record: unknown, name: string): number => typedField(record, name, 0);
const listField = (record: unknown, name: string): unknown[] => typedField(record, name, []);
