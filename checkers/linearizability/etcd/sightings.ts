/**
 * Collects what etcd's responses show about the revisions that no successful request created. The
 * search (`search.ts`) uses it to rule out failed requests as their source.
 *
 * Each change of etcd's keys takes the next revision. A row is a key with its value and the
 * revision that last `modified` it. A failed request is one without a response, which may still
 * have taken effect.
 */
import { addTo } from '../../claims/groups.ts';
import { type EtcdCall, noLease, keysOnlyValue, type EtcdRow } from '../models/etcd-calls.ts';
import { isInRange, type EtcdStore, stepsTaken } from '../models/etcd.ts';

export interface Sightings {
  /** Whether a request with a response certainly made the revision. */
  isTaken(revision: number): boolean;
  /** False if a failed request cannot have made this change, because some read contradicts it. */
  allow(before: EtcdStore, after: EtcdStore): boolean;
}

/** `calls` are those of a problem, of which the first `required` have a response. */
export function sightingsOf(calls: readonly EtcdCall[], required: number): Sightings {
  const taken = new Set<number>();
  const rowsByRevision = new Map<number, EtcdRow[]>();
  /** By key and the revision that changed it: the latest revision at which it was unchanged. */
  const unchangedUntil = new Map<string, number>();
  /** By key and value: the revision that wrote it. */
  const writtenAt = new Map<string, number>();
  for (const call of calls.slice(0, required)) {
    const { revision, results = [] } = call;
    if (revision === undefined) continue;
    if (certainlyWrites(call)) taken.add(revision);
    // The revision at which its rows were current. A transaction that writes may read a key before
    // it changes it, so its rows count only for the revision before.
    const readAt = stepsTaken(call).every(({ kind }) => kind === 'range') ? revision : revision - 1;
    for (const row of [...results.flatMap(({ rows }) => rows), ...comparedRows(call)]) {
      const name = versionOf(row);
      if (!unchangedUntil.has(name)) addTo(rowsByRevision, row.modified, row);
      unchangedUntil.set(name, Math.max(unchangedUntil.get(name) ?? 0, readAt));
      if (row.value !== keysOnlyValue) writtenAt.set(contentOf(row), row.modified);
    }
  }
  const writers = writersIn(calls);
  const absentUntil = absenceIn(calls, required);
  // Whether only one request puts this value, and a read shows it at a later revision.
  const wasWrittenLater = (row: EtcdRow): boolean =>
    writers.get(contentOf(row)) === 1 && (writtenAt.get(contentOf(row)) ?? 0) > row.modified;
  return {
    isTaken: (revision) => taken.has(revision),
    allow(before, { revision, rows }) {
      const kept = new Set(rows);
      const written = rows.filter(({ modified }) => modified === revision);
      // The change is allowed if no row that it replaces was still seen afterwards, no row that it
      // writes is known to appear only later, and it writes every row that was seen with this
      // revision.
      return (
        before.rows.every(
          (row) => kept.has(row) || (unchangedUntil.get(versionOf(row)) ?? 0) < revision,
        ) &&
        !written.some((row) => wasWrittenLater(row) || absentUntil(row.key) >= revision) &&
        (rowsByRevision.get(revision) ?? []).every((seen) => written.some((row) => fits(seen, row)))
      );
    },
  };
}

/** Whether the response proves that the request changed a key, and so made its revision. */
export const certainlyWrites = (call: EtcdCall): boolean =>
  call.revision !== undefined &&
  stepsTaken(call).some(
    ({ kind }, i) => kind === 'put' || (kind === 'delete' && (call.results?.[i]?.count ?? 0) > 0),
  );

/**
 * The rows that a successful transaction proves by its conditions on a key's revision. Their values
 * are unknown.
 */
const comparedRows = ({ succeeded, conditions }: EtcdCall): EtcdRow[] =>
  conditions
    .filter(({ modified, version }) => succeeded === true && modified > 0 && version === 0)
    .map(({ key, modified }) => ({ key, modified, value: keysOnlyValue, version: 0 }));

/** For a key that nothing can remove: the last revision at which a read shows it absent, or 0. */
function absenceIn(calls: readonly EtcdCall[], required: number): (key: string) => number {
  const absentUntil = new Map<string, number>();
  // A key that can be deleted, or can expire with a lease, may be absent at any time.
  for (const { onSuccess, onFailure } of calls)
    for (const step of [...onSuccess, ...onFailure])
      if (step.kind === 'delete' || (step.kind === 'put' && step.lease !== noLease))
        absentUntil.set(step.key, 0);
  const reads = calls
    .slice(0, required)
    .filter(({ f, results }) => f === 'range' && results !== undefined)
    .toSorted((a, b) => a.revision! - b.revision!);
  return (key) => {
    if (!absentUntil.has(key))
      absentUntil.set(key, reads.findLast((read) => lacks(read, key))?.revision ?? 0);
    return absentUntil.get(key)!;
  };
}

/** Whether the range read proves that the key was absent. */
function lacks({ onSuccess: [range], results }: EtcdCall, key: string): boolean {
  const { rows, count } = results![0]!;
  // A limit may have cut the result short. It then covers only the keys up to its last row.
  const isCovered = rows.length === count || key < (rows.at(-1)?.key ?? '');
  return (
    range?.kind === 'range' &&
    isInRange(key, range) &&
    isCovered &&
    !rows.some((row) => row.key === key)
  );
}

/** By key and value: how many requests put it. */
function writersIn(calls: readonly EtcdCall[]): ReadonlyMap<string, number> {
  const writers = new Map<string, number>();
  for (const { onSuccess, onFailure } of calls)
    for (const step of [...onSuccess, ...onFailure])
      if (step.kind === 'put')
        writers.set(contentOf(step), (writers.get(contentOf(step)) ?? 0) + 1);
  return writers;
}

const fits = (seen: EtcdRow, row: EtcdRow): boolean =>
  seen.key === row.key &&
  (seen.value === keysOnlyValue || seen.value === row.value) &&
  (seen.version === 0 || seen.version === row.version);

const versionOf = ({ key, modified }: EtcdRow): string => `${modified} ${key}`;
const contentOf = ({ key, value }: Pick<EtcdRow, 'key' | 'value'>): string => `${value} ${key}`;
