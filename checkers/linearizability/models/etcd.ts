/**
 * The model of etcd's store, which is empty at revision 1: ranges, transactions and leases. Each
 * request that changes keys takes the next revision. Past revisions are not kept, so rows read from
 * one are not checked.
 *
 * A history may also have watches: streams on which etcd reports the changes of each revision. They
 * limit which revision a request without a successful response can have made.
 */
import { illegal, type Model } from '../model.ts';
import {
  type EtcdCall,
  etcdCall,
  type EtcdStep,
  noLease,
  keysOnlyValue,
  type EtcdRow,
  type EtcdStepResult,
  watchesAllowRevision,
} from './etcd-calls.ts';
import { unknownFunction } from './register.ts';
import { outcomeSuffix } from './values.ts';

/** Rows and leases are sorted, so that equal stores have equal JSON. */
export interface EtcdStore {
  readonly revision: number;
  readonly rows: readonly (EtcdRow & { readonly lease: string })[];
  readonly leases: readonly string[];
}

export const emptyStore: EtcdStore = { revision: 1, rows: [], leases: [] };

const functions = ['range', 'txn', 'leasegrant', 'leaserevoke', 'compact', 'defragment'];

export const etcd = (): Model<string, EtcdCall> => ({
  name: 'etcd',
  description: "etcd's keys, revisions and leases, as its robustness tests record them",
  functions,
  initial: JSON.stringify(emptyStore),
  call(operation) {
    if (functions.includes(operation.f)) return etcdCall(operation);
    throw unknownFunction({ name: 'etcd', functions }, operation.f);
  },
  step(state, call) {
    const store = storeAfter(JSON.parse(state) as EtcdStore, call);
    return store === undefined ? illegal : JSON.stringify(store);
  },
  readOnly: ({ onSuccess, onFailure }) =>
    [...onSuccess, ...onFailure].every(({ kind }) => kind === 'range'),
  describeCall(call, outcome) {
    const { f, results = [], revision } = call;
    const steps = stepsTaken(call).map((step, i) => {
      if (step.kind === 'range')
        return `range ${step.key} → ${describeRows(results[i]?.rows ?? [])}`;
      return `${step.kind} ${step.key}${step.kind === 'put' ? ` ${step.value}` : ''}`;
    });
    const when = revision === undefined ? '' : ` at revision ${revision}`;
    return `${steps.join(', ') || f}${when}${outcomeSuffix(outcome)}`;
  },
  describeState(state) {
    const { rows, revision } = JSON.parse(state) as EtcdStore;
    return `${describeRows(rows)} at revision ${revision}`;
  },
});

/** Whether it is this model. `isOwn` marks a model that the user wrote, which may have any name. */
export const isEtcd = (model: Model): boolean => model.name === 'etcd' && model.isOwn !== true;

/** The branch that the transaction took. Without a response, it is `onSuccess`. */
export const stepsTaken = ({ succeeded, onSuccess, onFailure }: EtcdCall): readonly EtcdStep[] =>
  succeeded === false ? onFailure : onSuccess;

/** Applies the call. Returns undefined if it cannot have had its response in this store. */
export function storeAfter(before: EtcdStore, call: EtcdCall): EtcdStore | undefined {
  // A condition compares the key's version if it names one, else the revision of its last change.
  const succeeded = call.conditions.every(({ key, modified, version }) => {
    const row = before.rows.find((each) => each.key === key);
    return version > 0 ? row?.version === version : (row?.modified ?? 0) === modified;
  });
  if ((call.succeeded ?? succeeded) !== succeeded) return undefined;
  const steps = succeeded ? call.onSuccess : call.onFailure;
  if ((call.results?.length ?? 0) > steps.length) return undefined;
  const nextRevision = before.revision + 1;
  let store = before;
  for (const [i, step] of steps.entries()) {
    const after = applyStep(store, step, nextRevision);
    if (after === undefined) return undefined;
    const recorded = call.results?.[i];
    if (recorded !== undefined && !matches(recorded, resultOf(step, store, after)))
      return undefined;
    store = after;
  }
  // If the call made a revision that a watch reported, the reported changes must fit the call.
  if (store.revision === nextRevision && !watchesAllowRevision(call, nextRevision))
    return undefined;
  return (call.revision ?? store.revision) === store.revision ? store : undefined;
}

/**
 * Applies one step. If it changes keys, the store gets `nextRevision`. Returns undefined for a put
 * with a lease that does not exist, which fails the whole request.
 */
function applyStep(store: EtcdStore, step: EtcdStep, nextRevision: number): EtcdStore | undefined {
  const { revision, rows, leases } = store;
  if (step.kind === 'range') return store;
  if (step.kind === 'put') return applyPut(store, step, nextRevision);
  const keepingRows = (remaining: EtcdStore['rows']): EtcdStore => ({
    revision: remaining.length < rows.length ? nextRevision : revision,
    rows: remaining,
    leases,
  });
  if (step.kind === 'delete') return keepingRows(rows.filter((row) => row.key !== step.key));
  // A grant and a revoke carry the id of their lease in `key`.
  const leaseId = step.key;
  if (step.kind === 'grant')
    return { revision, rows, leases: [...new Set([...leases, leaseId])].toSorted() };
  // A revoke removes the lease and all its keys.
  if (leaseId === noLease) return store;
  return {
    ...keepingRows(rows.filter((row) => row.lease !== leaseId)),
    leases: leases.filter((lease) => lease !== leaseId),
  };
}

function applyPut(
  { rows, leases }: EtcdStore,
  { key, value, lease }: EtcdStep & { kind: 'put' },
  revision: number,
): EtcdStore | undefined {
  if (lease !== noLease && !leases.includes(lease)) return undefined;
  const firstNotSmaller = rows.findIndex((row) => row.key >= key);
  const index = firstNotSmaller < 0 ? rows.length : firstNotSmaller;
  const old = rows[index]?.key === key ? rows[index] : undefined;
  const row = { key, value, modified: revision, version: (old?.version ?? 0) + 1, lease };
  return { revision, rows: rows.toSpliced(index, old === undefined ? 0 : 1, row), leases };
}

function resultOf(step: EtcdStep, before: EtcdStore, after: EtcdStore): EtcdStepResult {
  if (step.kind === 'range') return rangeIn(before, step);
  return { rows: [], count: Math.max(0, before.rows.length - after.rows.length) };
}

export function rangeIn({ rows }: EtcdStore, step: EtcdStep & { kind: 'range' }): EtcdStepResult {
  const { limit, keysOnly } = step;
  const found = rows.filter(({ key }) => isInRange(key, step));
  const returned = limit > 0 ? found.slice(0, limit) : found;
  return { rows: keysOnly ? returned.map(withoutValue) : returned, count: found.length };
}

/** As in etcd, an empty `end` means the one key, and `\0` means all keys from `start` on. */
export const isInRange = (
  key: string,
  { key: start, end }: EtcdStep & { kind: 'range' },
): boolean => (end === '' ? key === start : key >= start && (end === '\0' || key < end));

const withoutValue = (row: EtcdRow): EtcdRow => ({ ...row, value: keysOnlyValue });

const matches = (recorded: EtcdStepResult, expected: EtcdStepResult): boolean =>
  recorded.count === expected.count &&
  recorded.rows.length === expected.rows.length &&
  recorded.rows.every((row, i) => isSameRow(row, expected.rows[i]));

/** The version of every row in a history that does not record versions. It matches any version. */
const unrecordedVersion = 0;

export const isSameRow = (recorded: EtcdRow, expected: EtcdRow | undefined): boolean =>
  recorded.key === expected?.key &&
  recorded.value === expected.value &&
  recorded.modified === expected.modified &&
  (recorded.version === unrecordedVersion || recorded.version === expected.version);

const describeRows = (rows: readonly EtcdRow[]): string =>
  `{${rows.map(({ key, value, modified }) => `${key}: ${value} @${modified}`).join(', ')}}`;
