/**
 * Indexes the `watch.json` files of etcd's robustness reports. Their events show what each revision
 * changed, and so at which revisions a failed request can have taken effect.
 */
import type { Watched } from '../../core/history/etcd-watched.ts';

export interface EtcdWatches {
  /** Takes the events of a record; false if it is not the record of a watch. */
  add(record: unknown): boolean;
  /**
   * The watched revisions, and those that fit this request. Undefined if there are no events. Call
   * it after the last `add`.
   */
  of(request: unknown): Watched | undefined;
}

export function etcdWatches(): EtcdWatches {
  /** The revisions at which each change was seen, by the key that `changeOf` builds. */
  const revisionsByChange = new Map<string, Set<number>>();
  /** By revision: whether it has a put. Revoking a lease only deletes. */
  const hasPut = new Map<number, boolean>();
  // Computed at the first call of `of`: all watched revisions, and those that only delete.
  let revisions: Watched['revisions'] | undefined;
  let deletions: readonly number[] | undefined;
  return {
    add(record) {
      if (field(record, 'Request') === undefined || field(record, 'Input') !== undefined)
        return false;
      for (const response of list(record, 'Responses'))
        for (const event of list(response, 'Events')) {
          const type = field(event, 'Type');
          const revision = field(event, 'Revision');
          if (typeof revision !== 'number' || (type !== put && type !== remove)) continue;
          const change = changeOf(type, event);
          revisionsByChange.set(change, (revisionsByChange.get(change) ?? new Set()).add(revision));
          hasPut.set(revision, hasPut.get(revision) === true || type === put);
        }
      return true;
    },
    of(request) {
      if (hasPut.size === 0) return undefined;
      revisions ??= rangesOf([...hasPut.keys()]);
      deletions ??= [...hasPut].flatMap(([revision, isPut]) => (isPut ? [] : [revision]));
      if (field(request, 'LeaseRevoke') !== undefined) return { revisions, fitting: deletions };
      const txn = field(request, 'Txn');
      if (txn === undefined) return undefined;
      const steps = [...list(txn, 'OperationsOnSuccess'), ...list(txn, 'OperationsOnFailure')];
      const fitting = steps.flatMap((step) => {
        const type = field(step, 'Type');
        const change = changeOf(type, field(step, type === put ? 'Put' : 'Delete'));
        return Array.from(revisionsByChange.get(change) ?? []);
      });
      return { revisions, fitting };
    },
  };
}

const put = 'put-operation';
const remove = 'delete-operation';

/** Identifies a put or delete, so that a request's step and a watch's event get the same string. */
function changeOf(type: unknown, record: unknown): string {
  const value = type === put ? field(record, 'Value') : undefined;
  const text = field(value, 'Value') ?? '';
  const hash = field(value, 'Hash') ?? 0;
  return JSON.stringify([type, field(record, 'Key'), text, hash]);
}

/** Merges consecutive revisions into inclusive ranges: 1, 2, 3, 7 become [1, 3] and [7, 7]. */
function rangesOf(revisions: readonly number[]): Watched['revisions'] {
  const ranges: [number, number][] = [];
  for (const revision of revisions.toSorted((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last?.[1] === revision - 1) last[1] = revision;
    else ranges.push([revision, revision]);
  }
  return ranges;
}

const field = (record: unknown, name: string): unknown =>
  (record as Record<string, unknown> | null | undefined)?.[name] ?? undefined;

function list(record: unknown, name: string): readonly unknown[] {
  const value = field(record, name);
  return Array.isArray(value) ? value : [];
}
